/**
 * node test/compat/record-marks.ts COMMIT
 *
 * Stores the classes of `scenario-marks*.ts` with a release's own server, and exports their marks with that release's own
 * dashboard. It never replaces a file in marks/.
 */
import * as fs from 'node:fs';
import path from 'node:path';
import { FIRST_VISIT, type Driver } from './driver.ts';
import { dashboardAt, DAYS, marksFiles, type Files } from './marks-files.ts';
import type { Recording } from './recording.ts';
import { loadRelease, output, record, scratch } from './release.ts';
import { restrictedClasses } from './scenario-marks-access.ts';
import { VISITS_AFTER_OUTAGES, type MarkedClass } from './scenario-marks-devices.ts';
import { DEADLINE, markedClass } from './scenario-marks.ts';
import { MARKS_FOLDER } from './transcript.ts';

async function recordMarks(commit: string): Promise<void> {
  const release = await loadRelease(commit);
  const database = path.join(output, `${commit}.db`);
  const copy = path.join(scratch, 'copy.db');
  const heartbeat = release.heartbeatIn(scratch);
  async function visit<Result>(
    file: string,
    start: number,
    play: (recording: Recording, driver: Driver) => Promise<Result>,
  ) {
    let wallTime = () => start;
    // The exports are made as if the server had run all along, so no deadline moves for them.
    const store = { ...release.sqliteStore(file, () => wallTime()), ...(file === database && { heartbeat }) };
    const { result } = await record(release, { file: null, start, store }, (recording, driver) => {
      wallTime = driver.wallTime;
      return play(recording, driver);
    });
    return result;
  }
  const { marked, others } = await visit(database, FIRST_VISIT, async (recording) => ({
    marked: await markedClass(recording),
    others: await restrictedClasses(recording, DEADLINE),
  }));
  for (const { start, play } of VISITS_AFTER_OUTAGES)
    await visit(database, start, (recording) => play(recording, marked, DEADLINE));
  async function withFiles(stored: MarkedClass, instructor?: string) {
    const files: Record<string, Files> = {};
    for (const [day, start] of Object.entries(DAYS)) {
      fs.cpSync(database, copy);
      files[day] = await visit(copy, start, async (_, driver) =>
        marksFiles(release, await dashboardAt(driver, stored.code, instructor)),
      );
    }
    return { ...stored, files };
  }
  const restricted: Record<string, object> = {};
  for (const [instructor, stored] of Object.entries(others))
    restricted[instructor] = await withFiles(stored, instructor);
  const written = { ...(await withFiles(marked)), restricted };
  fs.writeFileSync(path.join(output, `${commit}.json`), `${JSON.stringify(written, null, 2)}\n`);
  fs.cpSync(output, MARKS_FOLDER, { recursive: true, force: false });
}

try {
  const [, , commit] = process.argv;
  if (commit === undefined) throw new Error('Usage: node test/compat/record-marks.ts COMMIT');
  await recordMarks(commit);
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
