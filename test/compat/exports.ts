/** Builds the dashboard's CSV files from a release's stored classes, as the instructor's buttons do. */
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import type * as todaysPage from './todays-page.ts';
import type { Action, Step } from './transcript.ts';

declare global {
  /** The CSV writer takes its separator from the browser's language. Callers of `exportsOf` provide it. */
  var navigator: { readonly language: string };
}

/** The dashboard's exporters, either today's or a release's own. */
export type ExportCode = typeof todaysPage;

/** Sends a request to a server that has the release's stored data, and returns the answer. */
type Ask = (action: Action) => Promise<unknown>;

/** The first successful answer to this request. */
export function answerIn<Name extends RequestName>(steps: readonly Step[], name: Name) {
  return steps
    .filter(({ request }) => request === name)
    .map(({ answer }) => answer as Answer<Name>)
    .find((answer) => answer.ok) as Extract<Answer<Name>, { ok: true }>;
}

/** Opens the dashboard that `who` opened in the return visit. Null if the release had no such class. */
async function dashboardOf(code: ExportCode, steps: readonly Step[], ask: Ask, who: string) {
  const own = steps.filter((step) => step.who === who && (step.answer as { ok?: boolean } | undefined)?.ok);
  const entry = own.find((step) => step.request === 'enterClass');
  if (entry === undefined) return null;
  const request = async <Name extends RequestName>(name: Name, payload: Requests[Name]) => {
    const answer = (await ask({ who, request: name, payload })) as Answer<Name>;
    if (!answer.ok) throw new Error(`${name}: ${JSON.stringify(answer)}`);
    return answer as Extract<Answer<Name>, { ok: true }>;
  };
  const desk = (await request('enterClass', entry.payload as Requests['enterClass'])).class as DashboardView;
  const { gradebook } = await request('gradebook', {});
  const { text, verdict, players } = answerIn(own, 'session');
  const game = desk.played.find(({ session }) => session === verdict?.session);
  const read = code.readRecord(code.PROTOCOLS, text);
  if (!game || !verdict || !read.ok) throw new Error('The class has lost its game.');
  const moves = code.actRows(read.record, verdict.verdict.violations);
  const detailed = async (id: string): Promise<string> => {
    const column = gradebook.columns.find((one) => one.id === id);
    const details = column && (await code.fetchDetailColumns(code.ALL_PROTOCOLS, request, desk, column));
    if (!details?.ok) throw new Error(`The class has lost ${id}.`);
    return code.gradeFile(gradebook, { format: 'spreadsheet', code: desk.code, columns: [id], details }).text;
  };
  return { desk, gradebook, request, detailed, game: { ...game, players }, moves };
}

/** `steps`: the release's return visit. */
export async function exportsOf(code: ExportCode, steps: readonly Step[], ask: Ask): Promise<Record<string, string>> {
  const first = await dashboardOf(code, steps, ask, 'teacher');
  const [assignment] = first?.desk.assignments ?? [];
  if (!first || !assignment || 'task' in assignment) throw new Error('The class has lost its assignment.');
  const students = code.indexByAlias((await first.request('records', {})).records);
  const { attempts } = await first.request('results', { assignment: assignment.assignment });
  const meeting = { code: first.desk.code, columns: ['meeting_1'], title: 'Paxos' };
  const files = {
    acts: code.actRowsCsv(code.PROTOCOLS, [[first.game, first.moves]], students),
    attempts: code.attemptsCsv(assignment, code.withStudents(attempts, students), true),
    classGrades: await first.detailed('meeting_1'),
    assignmentGrades: await first.detailed('homework_1'),
    moodle: code.gradeFile(first.gradebook, { ...meeting, format: 'moodle' }).text,
    canvas: code.gradeFile(first.gradebook, { ...meeting, format: 'canvas' }).text,
  };

  // This class met twice: its last game is of two-phase commit, and it has homework.
  const term = await dashboardOf(code, steps, ask, 'professor');
  if (term === null) return files;
  const book = { ...term.gradebook, gradeBy: 'understanding' } as const;
  const ids = book.columns.map(({ id }) => id);
  const counted = { code: term.desk.code, columns: code.countedColumns(book, book.gradeBy).map((i) => ids[i] ?? '') };
  const sheet = { format: 'spreadsheet', code: term.desk.code, columns: ids } as const;
  return {
    ...files,
    ...(await courseExports(code, await dashboardOf(code, steps, ask, 'dean'))),
    ...(await sectionExports(code, await dashboardOf(code, steps, ask, 'head'))),
    ...(await battleExports(code, await dashboardOf(code, steps, ask, 'captain'))),
    ...(await setExports(await dashboardOf(code, steps, ask, 'marshal'))),
    ...(await masteryExports(await dashboardOf(code, steps, ask, 'mentor'))),
    commitActs: code.actRowsCsv(code.PROTOCOLS, [[{ ...term.game, protocol: 'two-phase-commit' }, term.moves]], null),
    worksheetGrades: await term.detailed('homework_1'),
    gradebook: code.gradeFile({ ...book, gradeBy: 'participation' }, sheet).text,
    termMoodle: code.gradeFile(book, { ...counted, format: 'moodle' }).text,
    termCanvas: code.gradeFile(book, { ...counted, format: 'canvas' }).text,
  };
}

/** This class has its own questions, a roster from Canvas, and adjusted marks. */
async function courseExports(code: ExportCode, course: Awaited<ReturnType<typeof dashboardOf>>) {
  if (course === null) return {};
  const { desk, gradebook, detailed } = course;
  const columns = gradebook.columns.map(({ id }) => id);
  const files: Record<string, string> = {};
  for (const format of ['spreadsheet', 'moodle', 'canvas'] as const)
    files[`course_${format}`] = code.gradeFile(gradebook, { format, code: desk.code, columns }).text;
  for (const id of columns) files[`course_${id}`] = await detailed(id);
  return files;
}

/** This class has played battles against the cunning red army, and has excused a student from a vote. */
async function battleExports(code: ExportCode, course: Awaited<ReturnType<typeof dashboardOf>>) {
  if (course === null) return {};
  const { gradebook, detailed, game, moves } = course;
  return {
    battleActs: code.actRowsCsv(code.PROTOCOLS, [[game, moves]], code.indexByAlias(gradebook.rows)),
    battleGrades: await detailed('meeting_1'),
  };
}

/** This class is marked under the second scheme, and has a latecomer and blank answers. */
async function setExports(course: Awaited<ReturnType<typeof dashboardOf>>) {
  if (course === null) return {};
  return { setGrades: await course.detailed('meeting_1'), setHomeworkGrades: await course.detailed('homework_1') };
}

/** This class has a skipped question, and homework that is half mastered. */
async function masteryExports(course: Awaited<ReturnType<typeof dashboardOf>>) {
  if (course === null) return {};
  return { skippedGrades: await course.detailed('meeting_1'), masteryGrades: await course.detailed('homework_1') };
}

/** This class has sections, uploaded marks, work on Raft and a night of the march. */
async function sectionExports(code: ExportCode, course: Awaited<ReturnType<typeof dashboardOf>>) {
  if (course === null) return {};
  const { desk, gradebook, detailed, game, moves } = course;
  const whole = { code: desk.code, columns: gradebook.columns.map(({ id }) => id) };
  const part = { ...whole, section: 'B', withAverage: true, namesMark: true };
  const files: Record<string, string> = {
    marchActs: code.actRowsCsv(
      code.PROTOCOLS,
      [[{ ...game, protocol: 'march' }, moves]],
      code.indexByAlias(gradebook.rows),
    ),
  };
  for (const format of ['spreadsheet', 'moodle', 'canvas'] as const) {
    files[`sections_${format}`] = code.gradeFile(gradebook, { ...whole, format }).text;
    files[`section_B_${format}`] = code.gradeFile(gradebook, { ...part, format }).text;
  }
  for (const { id } of gradebook.columns.filter((column) => !('uploaded' in column)))
    files[`sections_${id}`] = await detailed(id);
  return files;
}
