/**
 * npx tsx test/compat/record-marks.ts COMMIT [EARLIER]
 *
 * Stores the class of `scenario-marks.ts` with a release's own server, and exports its marks with that release's own
 * dashboard. With EARLIER, the release continues that one's class instead. It never replaces a file in marks/.
 */
import * as fs from 'node:fs';
import path from 'node:path';
import { FIRST_VISIT, type Driver } from './driver.ts';
import { dashboardAt, DAYS, marksFiles, type Dashboard, type Files, type StoredMarks } from './marks-files.ts';
import type { Recording } from './recording.ts';
import { loadRelease, output, record, scratch } from './release.ts';
import { afterUpgrade, markedClass } from './scenario-marks.ts';
import { MARKS_FOLDER } from './transcript.ts';

/** The exports of the releases before 0.4.0, as their buttons made them. Each has only some of these functions. */
async function earlierFiles(page, { request, desk }: Dashboard): Promise<Files> {
  const files: Files = {};
  const marked = async (rows, scope) =>
    page.withMarks?.(rows, await request('marks', { scope }), 'understanding') ?? rows;
  for (const homework of desk.assignments) {
    const { assignment, task } = homework;
    const { attempts, worksheets } = await request('results', { assignment });
    if (!task) files[`attempts_${assignment}`] = page.attemptsCsv(homework, attempts, true);
    if (!page.gradesCsv) continue;
    const parts = task ? [task.kind === 'puzzles' ? 'goals' : 'answers'] : ['goals', 'answers'];
    const rows = task
      ? page.worksheetRows(desk.roster, parts[0], worksheets)
      : page.assignmentRows(desk.roster, homework, attempts);
    files[`homework_${assignment}`] = page.gradesCsv(await marked(rows, { assignment }), parts);
  }
  if (page.gradebookCsv) {
    const { gradebook } = await request('gradebook', {});
    for (const kind of ['understanding', 'participation']) files[kind] = page.gradebookCsv(gradebook, kind);
    const { rows, titles } = page.forImport(gradebook, 'understanding', desk.code);
    return { ...files, moodle: page.moodleCsv(rows, ...titles), canvas: page.canvasCsv(rows, ...titles) };
  }
  if (!page.gradesCsv) return files;
  const played = desk.played.filter(({ assignment }) => assignment === undefined);
  const { games } = await request('deeds', { sessions: played.map(({ session }) => session) });
  const activity = played.map(({ round, session }) => ({ round, activity: games[session] }));
  return { ...files, meeting_1: page.gradesCsv(page.classRows(desk, activity), ['part', 'answers', 'rules']) };
}

async function recordMarks(commit: string, earlier: string | undefined): Promise<void> {
  const release = await loadRelease(commit);
  const name = earlier === undefined ? commit : `${earlier}-${commit}`;
  const database = path.join(output, `${name}.db`);
  const copy = path.join(scratch, 'copy.db');
  async function visit<Result>(
    file: string,
    start: number,
    play: (recording: Recording, driver: Driver) => Promise<Result>,
  ) {
    let wallTime = () => start;
    const store = release.sqliteStore(file, () => wallTime());
    const { result } = await record(release, { file: null, start, store }, (recording, driver) => {
      wallTime = driver.wallTime;
      return play(recording, driver);
    });
    return result;
  }
  async function continued(from: string): Promise<string> {
    const { code } = JSON.parse(fs.readFileSync(path.join(MARKS_FOLDER, `${from}.json`), 'utf8')) as StoredMarks;
    fs.cpSync(path.join(MARKS_FOLDER, `${from}.db`), database);
    await visit(database, FIRST_VISIT + 3_600_000, (recording) => afterUpgrade(recording, code));
    return code;
  }
  const code = await (earlier === undefined ? visit(database, FIRST_VISIT, markedClass) : continued(earlier));
  const exporter = 'gradeFile' in release ? marksFiles : earlierFiles;
  const files: Record<string, Files> = {};
  for (const [day, start] of Object.entries(DAYS)) {
    fs.cpSync(database, copy);
    files[day] = await visit(copy, start, async (_, driver) => exporter(release, await dashboardAt(driver, code)));
  }
  fs.writeFileSync(path.join(output, `${name}.json`), `${JSON.stringify({ code, files }, null, 2)}\n`);
  fs.cpSync(output, MARKS_FOLDER, { recursive: true, force: false });
}

try {
  const [, , commit, earlier] = process.argv;
  if (commit === undefined) throw new Error('Usage: npx tsx test/compat/record-marks.ts COMMIT [EARLIER]');
  await recordMarks(commit, earlier);
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
