import { Dice } from '#shared/engine/game/dice.ts';
import type { Student, StudentOfClass } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { byName } from '../../base/by-name.ts';

export interface AnswerCell {
  /** `answered` stands for both `right` and `wrong` while the answers are hidden. */
  readonly state: 'right' | 'wrong' | 'answered' | 'working' | 'blank';
  /** The option that was picked, where everybody had the same options. */
  readonly letter?: string;
}

export interface AnswerRow {
  readonly student: Student;
  readonly name: string;
  readonly isOffline: boolean;
  readonly cells: readonly AnswerCell[];
}

export const isAnsweredCell = ({ state }: AnswerCell): boolean => state !== 'working' && state !== 'blank';

export function countAnswers(cells: readonly AnswerCell[]): { readonly answered: number; readonly right: number } {
  return {
    answered: cells.filter(isAnsweredCell).length,
    right: cells.filter(({ state }) => state === 'right').length,
  };
}

const wrongIn = (cells: readonly AnswerCell[]): number => cells.filter(({ state }) => state === 'wrong').length;

export const cellsInColumn = (rows: readonly AnswerRow[], column: number): readonly AnswerCell[] =>
  rows.flatMap(({ cells }) => cells[column] ?? []);

interface Secrecy {
  readonly showsAnswers: boolean;
  /** A shuffle seed, set while names are hidden, because alphabetical order or the order of arrival would identify the students. */
  readonly shuffle: string | null;
}

/** A row for each student. What is hidden is left out of the rows, so that no label, total or order can reveal it. */
export function answerRowsOf(
  students: readonly Pick<StudentOfClass, 'student' | 'name' | 'is'>[],
  cellsOf: (student: Student) => readonly AnswerCell[],
  { showsAnswers, shuffle }: Secrecy,
): readonly AnswerRow[] {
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
    cells: cellsOf(student).map((cell) => (showsAnswers || !isAnsweredCell(cell) ? cell : { state: 'answered' })),
  }));
}

/** The most wrong answers come first, and then the fewest answers. */
export function byMostWrong(one: AnswerRow, other: AnswerRow): number {
  return (
    wrongIn(other.cells) - wrongIn(one.cells) || countAnswers(one.cells).answered - countAnswers(other.cells).answered
  );
}

/** The column that the most students got wrong, or among equals the one that the fewest got right. Null if nobody has erred. */
export function mostMissedColumn(rows: readonly AnswerRow[]): number | null {
  const columns = (rows[0]?.cells ?? []).map((_, column) => {
    const cells = cellsInColumn(rows, column);
    return { column, wrong: wrongIn(cells), right: countAnswers(cells).right };
  });
  const [worst] = columns.filter(({ wrong }) => wrong > 0).sort((a, b) => b.wrong - a.wrong || a.right - b.right);
  return worst?.column ?? null;
}
