/** Exports grades for Moodle, for Canvas, and as a full table. docs/grades.md lists the formats and their sources. */
import Papa from 'papaparse';
import type { Part } from '../../../shared/class/grade.ts';
import { csvText, FORMULA } from '../csv-text.ts';
import type { GradeRow } from './grade-rows.ts';

/** Moodle's names for its user identifiers: the column in its exports, and the field that the column maps to. */
export const MOODLE = {
  email: { column: 'Email address', field: 'useremail' },
  id: { column: 'ID number', field: 'useridnumber' },
} as const;

export interface ForMoodle {
  readonly by: keyof typeof MOODLE;
  /** Rows without that identifier. A blank or unknown one would stop the import or grade the wrong student. */
  readonly without: readonly GradeRow[];
}

/** Picks the identifier that more students have. */
export function moodleBy(rows: readonly GradeRow[]): ForMoodle {
  const without = (by: ForMoodle['by']) => rows.filter((row) => row[by] === null);
  const by = without('id').length < without('email').length ? 'id' : 'email';
  return { by, without: without(by) };
}

export function moodleCsv(rows: readonly GradeRow[], title: string): string {
  const { by } = moodleBy(rows);
  const graded = rows.filter((row) => row[by] !== null);
  return importText([[MOODLE[by].column, title], ...graded.map((row) => [row[by] ?? '', row.grade.grade])]);
}

/** Canvas matches by the ids first, then by name. `ID` is Canvas's internal number, unknown to other systems. */
export function canvasCsv(rows: readonly GradeRow[], title: string): string {
  // Canvas would read a trailing "(12)" as the number of another assignment.
  const column = title.replace(/\((\d+)\)$/, '$1');
  return importText([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', column],
    ['    Points Possible', '', '', '', '', 100],
    ...rows.flatMap(({ name, id, email, grade }) =>
      name === null ? [] : [[name, '', id ?? '', email ?? id ?? '', '', grade.grade]],
    ),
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

/** `parts`: the parts that make up these grades. */
export function gradesCsv(rows: readonly GradeRow[], parts: readonly Part['what'][]): string {
  const columns = parts.flatMap((what) => [`${what}_points`, ...PARTS[what].filter((one) => one !== null)]);
  return csvText(
    ['name', 'id', 'email', 'grade', 'state', ...columns, 'seconds'],
    rows.map(({ name, id, email, grade: { grade, standing, parts: own, lasted } }) => ({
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
