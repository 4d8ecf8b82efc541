/** Builds the dashboard's CSV files from the answers of a return visit, with the code of any release. */
import type { attemptsCsv } from '../../client/dashboard/lessons/attempts-csv.ts';
import type { canvasCsv, gradesCsv, moodleCsv } from '../../client/dashboard/results/grade-files.ts';
import type { assignmentRows, classRows, withMarks, worksheetRows } from '../../client/dashboard/results/grade-rows.ts';
import type { csvOf } from '../../client/dashboard/sessions/acts-csv.ts';
import type { forImport, gradebookCsv } from '../../client/dashboard/term/gradebook-files.ts';
import type { actRows } from '../../shared/class/acts-spreadsheet.ts';
import type { readRecord } from '../../shared/judge/judge.ts';
import type { DeskView } from '../../shared/wire/class-view.ts';
import type { RequestName } from '../../shared/wire/schemas.ts';
import type { Answer } from '../../shared/wire/wire.ts';
import type { Step } from './transcript.ts';

declare global {
  /** The CSV writer takes its separator from the browser's language. Callers of `exportsOf` provide it. */
  var navigator: { readonly language: string };
}

export interface ExportCode {
  readonly readRecord: typeof readRecord;
  readonly actRows: typeof actRows;
  readonly csvOf: typeof csvOf;
  readonly attemptsCsv: typeof attemptsCsv;
  readonly classRows: typeof classRows;
  readonly assignmentRows: typeof assignmentRows;
  readonly worksheetRows: typeof worksheetRows;
  readonly withMarks: typeof withMarks;
  readonly gradebookCsv: typeof gradebookCsv;
  readonly forImport: typeof forImport;
  readonly gradesCsv: typeof gradesCsv;
  readonly moodleCsv: typeof moodleCsv;
  readonly canvasCsv: typeof canvasCsv;
}

/** The first successful answer to this request. */
export function answerIn<Name extends RequestName>(steps: readonly Step[], name: Name) {
  return steps
    .filter(({ request }) => request === name)
    .map(({ answer }) => answer as Answer<Name>)
    .find((answer) => answer.ok) as Extract<Answer<Name>, { ok: true }>;
}

export function exportsOf(code: ExportCode, steps: readonly Step[]): Record<string, string> {
  const answerTo = <Name extends RequestName>(name: Name) => answerIn(steps, name);
  const desk = answerTo('enterClass').class as DeskView;
  const { attempts } = answerTo('results');
  const { text, verdict, players } = answerTo('session');
  const [game] = desk.played;
  const [assignment] = desk.assignments;
  const read = code.readRecord(text);
  if (!game || !assignment || 'task' in assignment || !verdict || !read.ok)
    throw new Error('The class has lost its game or its assignment.');

  const nameOf = (id: string) => desk.students.find(({ student }) => student === id)?.name ?? null;
  const files = {
    acts: code.csvOf([[{ ...game, players }, code.actRows(read.record, verdict.verdict.violations)]], nameOf),
    attempts: code.attemptsCsv(assignment, attempts, true),
  };
  // The first release had no grades.
  if (!steps.some(({ request }) => request === 'deeds')) return files;
  const activity = answerTo('deeds').games[game.session] ?? [];
  const rows = code.classRows(desk, [{ round: game.round, activity }]);
  const hasMarks = steps.some(({ request }) => request === 'marks');
  const grades = hasMarks ? code.withMarks(rows, answerTo('marks'), desk.marking.gradeBy) : rows;
  return {
    ...files,
    ...(hasMarks &&
      termExportsOf(
        code,
        steps.filter(({ who }) => who === 'professor'),
      )),
    classGrades: code.gradesCsv(grades, ['part', 'answers', 'rules']),
    assignmentGrades: code.gradesCsv(code.assignmentRows(desk.roster, assignment, attempts), ['goals', 'answers']),
    moodle: code.moodleCsv(grades, 'Paxos'),
    canvas: code.canvasCsv(grades, 'Paxos'),
  };
}

/** The files of the class that met twice: its last game is of two-phase commit, and it has homework and a gradebook. */
function termExportsOf(code: ExportCode, steps: readonly Step[]): Record<string, string> {
  const desk = answerIn(steps, 'enterClass').class as DeskView;
  const { text, verdict, players } = answerIn(steps, 'session');
  const game = desk.played.find(({ session }) => session === verdict?.session);
  const read = code.readRecord(text);
  if (!game || !verdict || !read.ok) throw new Error('The class has lost its game.');
  const setting = { ...game, protocol: 'two-phase-commit', players };
  const sheets = code.worksheetRows(desk.roster, 'answers', answerIn(steps, 'results').worksheets ?? []);
  const { gradebook } = answerIn(steps, 'gradebook');
  const { rows, titles } = code.forImport(gradebook, 'understanding', desk.code);
  return {
    commitActs: code.csvOf([[setting, code.actRows(read.record, verdict.verdict.violations)]], null),
    worksheetGrades: code.gradesCsv(code.withMarks(sheets, answerIn(steps, 'marks'), 'understanding'), ['answers']),
    gradebook: code.gradebookCsv(gradebook, 'participation'),
    termMoodle: code.moodleCsv(rows, ...titles),
    termCanvas: code.canvasCsv(rows, ...titles),
  };
}
