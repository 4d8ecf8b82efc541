/** Today's exporters, under the names by which the recorders load a release's. */
export { withStudents } from '#client/class/marks/best-attempts.ts';
export { fetchDetailColumns } from '#client/class/marks/exports/column-details.ts';
export { gradeFile } from '#client/class/marks/exports/grade-files.ts';
export { indexByAlias } from '#client/class/people/students.ts';
export { attemptsCsv } from '#client/class/marks/exports/attempts-csv.ts';
export { actRowsCsv } from '#client/class/meetings/games/acts-csv.ts';
export { actRows } from '#shared/class/marks/games/acts-spreadsheet.ts';
export { countedColumns } from '#shared/class/marks/gradebook.ts';
export { readRecord } from '#shared/engine/judge/judge.ts';
export { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
