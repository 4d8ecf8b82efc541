/** Finds the student for each row of a sheet of marks. Where it could be the wrong one, the instructor has to choose. */
import { grouped } from '#shared/class/base/collections.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import { looseKeys } from '#shared/class/people/roster/identify.ts';
import type { RecordView } from '#shared/class/people/records/records.ts';
import { identifierKey, IDENTIFIERS, identifiersOf } from '#shared/class/people/roster/roster.ts';
import { nameKey, withoutNumber } from '#shared/engine/room/names.ts';
import { unpadded } from '../../people/roster/roster-numbers.ts';
import { TEST_STUDENT, type RosterLine } from '../../people/roster/roster.ts';
import { isColumnInfoRow, isUsableMark, type MarkFault, type MarkLine } from './marks-sheet.ts';

/** `mismatch`: the row's name and identifiers don't belong to one student. */
type Unmatched = 'stranger' | 'ambiguous' | 'mismatch';
/** `conflict`: the student has rows with different marks. `repeated`: another of their rows is used. */
export type MatchProblem = Unmatched | MarkFault | 'conflict' | 'repeated';

export interface MarkMatch extends MarkLine {
  readonly student: RecordView | null;
  /** Null if the student gets this mark. */
  readonly problem: MatchProblem | null;
}

/** `picked`: the students whom the instructor chose, by line. Such a line outweighs the student's other lines. */
export function matchMarks(
  lines: readonly MarkLine[],
  students: readonly RecordView[],
  picked: ReadonlyMap<number, RecordId> = new Map(),
): readonly MarkMatch[] {
  const find = finderOf(students);
  const matches = lines.flatMap((line): MarkMatch | [] => {
    const found = students.find(({ record }) => record === picked.get(line.line)) ?? find(line);
    // A username such as `sum2` looks like the label of a total, so only rows that match no student are checked.
    if (found === 'stranger' && isNoStudent(line)) return [];
    if (typeof found === 'string') return { ...line, student: null, problem: found };
    return { ...line, student: found, problem: isUsableMark(line.mark) ? null : line.mark };
  });
  const byStudent = grouped(matches, ({ student, problem }) => (problem === 'blank' ? [] : [student]));
  return matches.map((match) => {
    if (match.problem !== null) return match;
    const all = byStudent.get(match.student) ?? [];
    const chosen = all.filter(({ line }) => picked.has(line));
    const rivals = chosen.length > 0 ? chosen : all;
    if (new Set(rivals.map(({ mark }) => (typeof mark === 'object' ? mark.percent : mark))).size > 1)
      return { ...match, problem: 'conflict' };
    return rivals[0] === match ? match : { ...match, problem: 'repeated' };
  });
}

/** A row that names nobody but has a mark stays, because the instructor may know whose it is. */
function isNoStudent(line: MarkLine): boolean {
  const { name, username, cells, canvasId, written } = line;
  const isNameless = [name, canvasId, ...identifiersOf(line)].every((one) => one === '');
  return (
    isColumnInfoRow(cells) ||
    [name, username].some((one) => TEST_STUDENT.test(one)) ||
    (isNameless && !/\p{Nd}/u.test(written))
  );
}

type Students = readonly RecordView[];

const firstOf = (...tries: readonly (Students | undefined)[]): Students => tries.find((found) => found?.length) ?? [];
const common = (sets: readonly Students[]): Students =>
  sets.reduce((all, set) => all.filter((one) => set.includes(one)));

function finderOf(students: Students): (line: RosterLine) => RecordView | Unmatched {
  const exact = grouped(students, (one) => identifiersOf(one).map(identifierKey));
  const loose = grouped(students, (one) => identifiersOf(one).map(unpadded));
  const inCanvas = grouped(students, ({ canvasId }) => [canvasId]);
  const identifiedBy = (text: string): Students => firstOf(exact.get(identifierKey(text)), loose.get(unpadded(text)));
  // Names on the roster take priority, because anybody can join under any name.
  const listedAs = nameIndex(students, ({ key, name }) => (key === undefined ? [] : [name]));
  const knownAs = nameIndex(students, ({ name, aliases }) => [name, ...aliases.map((alias) => alias.name)]);

  return (line) => {
    const listed = listedAs(line.name);
    const hits = [...identifiersOf(line).map(identifiedBy), inCanvas.get(line.canvasId) ?? []].filter(
      ({ length }) => length > 0,
    );
    if (hits.length > 0) return onlyOf(common(listed.length > 0 ? [...hits, listed] : hits));
    // A folder may be named after an identifier, and without a roster a student may have joined under theirs.
    const asIdentifier = line.canvasId === '' ? identifiedBy(line.name) : [];
    const called = firstOf(listed, asIdentifier, ...[line.name, ...identifiersOf(line)].map(knownAs));
    return called.length === 0 ? 'stranger' : onlyOf(called.filter((one) => !isSomebodyElse(one, line)));
  };
}

function onlyOf([student, ...others]: Students): RecordView | Unmatched {
  return others.length > 0 ? 'ambiguous' : (student ?? 'mismatch');
}

/** Called when none of the line's identifiers matched. A student with an identifier of the same kind then only shares the name. */
function isSomebodyElse(student: RecordView, line: RosterLine): boolean {
  return (
    line.id !== student.canvasId && [...IDENTIFIERS, 'canvasId' as const].some((field) => student[field] && line[field])
  );
}

/** Also finds Mara Holt as a folder may name her, `mara_holt`, and as Canvas does, `holtmara`. */
function nameIndex(
  students: Students,
  namesOf: (student: RecordView) => readonly (string | null)[],
): (name: string) => Students {
  const by = (keysOf: (name: string) => readonly string[]) =>
    grouped(students, (one) =>
      namesOf(one).flatMap((name) => (name ? keysOf(withoutNumber(name)).filter(Boolean) : [])),
    );
  const exact = by((name) => [nameKey(name)]);
  const loose = by((name) =>
    name.split(' ').flatMap((_, i, words) => looseKeys([...words.slice(i), ...words.slice(0, i)].join(' '))),
  );
  return (name) =>
    firstOf(exact.get(nameKey(name)), ...looseKeys(name.replaceAll('_', ' ')).map((key) => loose.get(key)));
}
