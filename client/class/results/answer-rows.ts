/** The rows and columns of a grid of students by questions, and the order of its rows. */
import { Dice } from '../../../shared/engine/game/dice.ts';
import type { Student, StudentOfClass } from '../../../shared/wire/class-view.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { byName } from '../model/by-name.ts';

export interface Cell {
  /** `answered` stands for both `right` and `wrong` while the answers are hidden. */
  readonly state: 'right' | 'wrong' | 'answered' | 'working' | 'blank';
  /** The option that was picked, where everybody had the same options. */
  readonly letter?: string;
}

export interface Row {
  readonly student: Student;
  readonly name: string;
  readonly isOffline: boolean;
  readonly cells: readonly Cell[];
}

export const isAnswer = ({ state }: Cell): boolean => state !== 'working' && state !== 'blank';

/** How many of these cells have an answer, and how many of those are shown as right. */
export function scoreOf(cells: readonly Cell[]): { readonly answered: number; readonly right: number } {
  return { answered: cells.filter(isAnswer).length, right: cells.filter(({ state }) => state === 'right').length };
}

const wrongIn = (cells: readonly Cell[]): number => cells.filter(({ state }) => state === 'wrong').length;

export const cellsIn = (rows: readonly Row[], column: number): readonly Cell[] =>
  rows.flatMap(({ cells }) => cells[column] ?? []);

interface Secrecy {
  readonly showsAnswers: boolean;
  /** A shuffle seed, set while names are hidden, because alphabetical order or the order of arrival would identify the students. */
  readonly shuffle: string | null;
}

/** What is hidden is left out of the rows, so that no label, total or order can reveal it. */
export function rowsOf(
  students: readonly Pick<StudentOfClass, 'student' | 'name' | 'is'>[],
  cellsOf: (student: Student) => readonly Cell[],
  { showsAnswers, shuffle }: Secrecy,
): readonly Row[] {
  const ordered =
    shuffle === null
      ? students.toSorted(byName)
      : students
          .map((one) => ({ one, lot: new Dice(`${shuffle} ${one.student}`).below(2 ** 30) }))
          .sort((a, b) => a.lot - b.lot)
          .map(({ one }) => one);
  return ordered.map(({ student, name, is }, i) => ({
    student,
    name: shuffle === null ? (name ?? m.room_nameless()) : m.answers_anonymous({ number: i + 1 }),
    isOffline: is !== 'here',
    cells: cellsOf(student).map((cell) => (showsAnswers || !isAnswer(cell) ? cell : { state: 'answered' })),
  }));
}

/** The most wrong answers come first, and then the fewest answers. */
export function byNeed(one: Row, other: Row): number {
  return wrongIn(other.cells) - wrongIn(one.cells) || scoreOf(one.cells).answered - scoreOf(other.cells).answered;
}

/** The column that the most students got wrong, or among equals the one that the fewest got right. Null if nobody has erred. */
export function mostMissed(rows: readonly Row[]): number | null {
  const columns = (rows[0]?.cells ?? []).map((_, column) => {
    const cells = cellsIn(rows, column);
    return { column, wrong: wrongIn(cells), right: scoreOf(cells).right };
  });
  const [worst] = columns.filter(({ wrong }) => wrong > 0).sort((a, b) => b.wrong - a.wrong || a.right - b.right);
  return worst?.column ?? null;
}
