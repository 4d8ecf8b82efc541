/** Finds the rows of one student in a list that has a row for each enrolment. The order of the rows makes no difference. */
import { grouped } from '#shared/class/base/collections.ts';
import { identifierKey, sameStudent, fingerprint, type RosterEntry } from '#shared/class/people/roster/roster.ts';
import { nameKey } from '#shared/engine/room/names.ts';
import { isMail, isWords, type Cells } from './roster-columns.ts';

/** The fields that identify a student, strongest first. */
export const IDENTIFIER_FIELDS = ['id', 'canvasId', 'email', 'username'] as const;

export const isIdentified = (entry: RosterEntry): boolean => IDENTIFIER_FIELDS.some((field) => entry[field]);

interface Listed {
  readonly entry: RosterEntry;
}

/** `byName`: rows without any identifier are one student if they have the same name. `unclear` rows fit several students. */
export function rowsByStudent<Row extends Listed>(rows: readonly Row[], byName: boolean) {
  const rank = ({ entry }: Row): string =>
    IDENTIFIER_FIELDS.map((field) => (entry[field] ? 0 : 1)).join('') + fingerprint(entry);
  const isSame = ({ entry: a }: Row, { entry: b }: Row): boolean =>
    sameStudent(a, b) || (byName && !isIdentified(a) && !isIdentified(b));
  const unclear: Row[] = [];
  const students = [...grouped(rows, ({ entry }) => [nameKey(entry.name)]).values()].flatMap((namesakes) => {
    const found: [Row, ...Row[]][] = [];
    for (const row of namesakes.toSorted((a, b) => rank(a).localeCompare(rank(b), 'en'))) {
      const [only, ...others] = found.filter((own) => own.some((other) => isSame(other, row)));
      if (only === undefined) found.push([row]);
      else (others.length === 0 ? only : unclear).push(row);
    }
    return found;
  });
  return { students, unclear };
}

/** Merges one student's rows into one entry, leaving out any identifier on which they disagree. */
export function mergeStudentRows(rows: readonly [Listed, ...Listed[]]): Listed & { readonly isDisputed: boolean } {
  const values = IDENTIFIER_FIELDS.map((field) => rows.flatMap(({ entry }) => entry[field] ?? []));
  const differ = (all: readonly string[]): boolean => new Set(all.map(identifierKey)).size > 1;
  const [id = null, canvasId, email = null, username = null] = values.map((all) => (differ(all) ? undefined : all[0]));
  const capitalised = rows.find(({ entry }) => /\p{Lu}\p{Ll}/u.test(entry.name));
  const { name, family } = (capitalised ?? rows[0]).entry;
  return {
    entry: {
      name,
      ...(family !== undefined && { family }),
      id,
      email,
      username,
      ...(canvasId !== undefined && { canvasId }),
    },
    isDisputed: values.some(differ),
  };
}

/**
 * Columns without headings are recognised by how varied they are, which repeated rows would hide. If the rows begin with a
 * name and an identifier that always come together, this keeps one row for each pair.
 */
export function withoutRepeats(grid: readonly Cells[]): readonly Cells[] {
  const pairOf = (cells: Cells): Cells => cells.slice(0, 2);
  const isStudent = (pair: Cells): boolean =>
    pair.some(isWords) && pair.some((cell) => /\d{4}/.test(cell) || isMail(cell));
  const inOrder = grid.toSorted((a, b) => (a.join() < b.join() ? -1 : 1));
  const distinct = [...new Map(inOrder.map((cells) => [pairOf(cells).join(), cells])).values()];
  const variety = (column: number): number => new Set(grid.map((cells) => cells[column])).size;
  // A course's name and number also come in pairs, but in that case some other column is unique in every row.
  const isOfCourses = grid.length > 2 * distinct.length && grid[0]?.some((_, i) => variety(i) === grid.length) === true;
  const isPaired = Math.min(variety(0), variety(1)) > distinct.length / 2 && grid.map(pairOf).every(isStudent);
  return isPaired && !isOfCourses ? distinct : grid;
}
