/** Today's exporters, in the form in which the recorders load a release's. */
import { withStudents } from '../../client/class/dashboard/gradebook/best-attempts.ts';
import { fetchDetailColumns } from '../../client/class/dashboard/gradebook/column-details.ts';
import { gradeFile } from '../../client/class/dashboard/gradebook/grade-files.ts';
import { indexByAlias } from '../../client/class/dashboard/gradebook/students.ts';
import { attemptsCsv } from '../../client/class/dashboard/gradebook/attempts-csv.ts';
import { actRowsCsv } from '../../client/class/dashboard/games/acts-csv.ts';
import { actRows } from '../../shared/class/marks/acts-spreadsheet.ts';
import { countedColumns } from '../../shared/class/marks/gradebook.ts';
import { readRecord } from '../../shared/engine/judge/judge.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '../../shared/protocols/registry.ts';

export const TODAYS_PAGE = {
  readRecord: (text: string) => readRecord(PROTOCOLS, text),
  actRows,
  attemptsCsv,
  withStudents,
  byAlias: indexByAlias,
  countedColumns,
  gradeFile,
  csvOf: actRowsCsv.bind(null, PROTOCOLS),
  fetchDetails: fetchDetailColumns.bind(null, ALL_PROTOCOLS),
};
