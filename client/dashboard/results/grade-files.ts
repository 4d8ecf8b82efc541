/** Exports grades for Moodle, for Canvas, and as a full table. docs/grades.md lists the formats and their sources. */
import Papa from 'papaparse';
import type { Part } from '../../../shared/class/grade.ts';
import { identifierKey, identifiersOf } from '../../../shared/class/roster.ts';
import type { Marks } from '../../../shared/class/marks.ts';
import { OUTLINES } from '../../../shared/protocols.ts';
import { conceptsOf, type Concept } from '../../../shared/questions/concepts.ts';
import { nameKey } from '../../../shared/room/names.ts';
import { csvText, FORMULA } from '../csv-text.ts';
import type { GradeRow } from './grade-rows.ts';

/** Moodle's user identifiers, as the "Map to" list of its import form names them. The first one wins a tie. */
export const MOODLE = { email: 'Email address', id: 'ID number', username: 'Username' } as const;

/** A student as a file identifies them. */
export type Exported = Pick<GradeRow, 'name' | 'id' | 'email' | 'username' | 'key' | 'unlisted'>;

/** A student with one grade, or with a grade for each column of a gradebook. */
export type Graded = Exported & (Pick<GradeRow, 'grade'> | { readonly grades: readonly (number | null)[] });

const gradesOf = (row: Graded): readonly (number | '')[] =>
  'grades' in row ? row.grades.map((grade) => grade ?? '') : [row.grade.grade];

interface ForMoodle {
  readonly by: keyof typeof MOODLE;
  /** Rows without that identifier. A blank or unknown one would stop the import or grade the wrong student. */
  readonly without: readonly Exported[];
}

/** Picks the identifier that the most students have. One that several rows share identifies nobody. */
export function moodleBy(rows: readonly Exported[]): ForMoodle {
  const choices = (Object.keys(MOODLE) as ForMoodle['by'][]).map((by) => {
    const isShared = sharedIn(rows.map((row) => row[by] && identifierKey(row[by])));
    return { by, without: rows.filter((row) => row[by] === null || isShared(identifierKey(row[by]))) };
  });
  return choices.reduce((best, choice) => (choice.without.length < best.without.length ? choice : best));
}

function sharedIn(values: readonly (string | null)[]): (value: string) => boolean {
  return (value) => values.indexOf(value) !== values.lastIndexOf(value);
}

export function moodleCsv(rows: readonly Graded[], ...titles: readonly string[]): string {
  const { by, without } = moodleBy(rows);
  const graded = rows.filter((row) => !without.includes(row));
  return importText([[MOODLE[by], ...titles], ...graded.map((row) => [row[by] ?? '', ...gradesOf(row)])]);
}

/** Canvas matches by the ids first, then by name. `ID` is Canvas's internal number, unknown to other systems. */
export function canvasCsv(rows: readonly Graded[], ...titles: readonly string[]): string {
  // Canvas would read a trailing "(12)" as the number of another assignment.
  const columns = titles.map((title) => title.replace(/\((\d+)\)$/, '$1'));
  const isShared = sharedIn(rows.map(({ name }) => name && nameKey(name)));
  // By name alone, Canvas would give this grade to the first namesake. It asks about a name that it doesn't know.
  const label = (name: string, row: Exported): string =>
    identifiersOf(row).length === 0 && isShared(nameKey(name)) ? `${name} (?)` : name;
  return importText([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...columns],
    ['    Points Possible', '', '', '', '', ...titles.map(() => 100)],
    ...rows.flatMap((row) => {
      const { name, id, email, username } = row;
      return name === null
        ? []
        : [[label(name, row), '', id ?? '', username ?? email ?? id ?? '', '', ...gradesOf(row)]];
    }),
  ]);
}

/** Writes no byte order mark, because it would become part of the first column's name. */
function importText(rows: readonly (readonly (string | number)[])[]): string {
  return Papa.unparse(rows as (string | number)[][], { escapeFormulae: FORMULA });
}

/** Untranslated column names for each part of a grade: the count and the total. */
const PARTS: Readonly<Record<Part['what'], readonly [count: string, all: string | null]>> = {
  part: ['rounds_acted', 'rounds'],
  goals: ['goals_reached', 'goals'],
  answers: ['answers_right', 'answers'],
  rules: ['rules_broken', null],
};

/** A concept's cell is the percentage of right first attempts. It is empty if the student was not asked about it. */
function markCells(concepts: readonly Concept[], marks: Marks | undefined): Readonly<Record<string, string | number>> {
  const shares = concepts.map((concept) => {
    const count = marks?.byConcept[concept];
    return [concept, count === undefined ? '' : Math.round((100 * count.right) / count.asked)] as const;
  });
  return {
    participation: marks?.participation ?? '',
    understanding: marks?.understanding ?? '',
    weakest: marks?.weakest.join(' ') ?? '',
    ...Object.fromEntries(shares),
  };
}

/** All the concepts of each protocol that anybody was asked about. */
function conceptsIn(rows: readonly GradeRow[]): readonly Concept[] {
  const isAsked = (concept: Concept): boolean => rows.some(({ marks }) => marks?.byConcept[concept] !== undefined);
  const asked = OUTLINES.flatMap(({ concepts }): readonly Concept[] => (concepts.some(isAsked) ? concepts : []));
  return asked.length > 0 ? asked : conceptsOf({});
}

/** `parts`: the parts of the earlier grading rule, whose columns stay. */
export function gradesCsv(rows: readonly GradeRow[], parts: readonly Part['what'][]): string {
  const columns = parts.flatMap((what) => [`${what}_points`, ...PARTS[what].filter((one) => one !== null)]);
  const concepts = conceptsIn(rows);
  const usernames = rows.some(({ username }) => username !== null) ? ['username'] : [];
  return csvText(
    [
      'name',
      'id',
      'email',
      'grade',
      'state',
      ...columns,
      'seconds',
      ...usernames,
      ...Object.keys(markCells(concepts, undefined)),
    ],
    rows.map(({ name, id, email, username, marks, grade: { grade, standing, parts: own, lasted } }) => ({
      ...markCells(concepts, marks),
      username: username ?? '',
      ...{ name: name ?? '', id: id ?? '', email: email ?? '', grade, state: standing, seconds: lasted / 1000 },
      ...Object.fromEntries(
        own.flatMap(({ what, count, all, points }) => {
          const [counted, outOf] = PARTS[what];
          return [
            [`${what}_points`, points] as const,
            [counted, count] as const,
            ...(outOf === null ? [] : [[outOf, all] as const]),
          ];
        }),
      ),
    })),
  );
}
