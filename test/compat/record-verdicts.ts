/**
 * node test/compat/record-verdicts.ts COMMIT
 *
 * Judges the games of each database that verdicts.json lacks with a release's own referee. It never changes an entry.
 */
import * as fs from 'node:fs';
import path from 'node:path';
import { loadRelease, scratch } from './release.ts';
import { DATABASES, verdictsIn, VERDICTS_FILE, type Verdicts } from './verdicts.ts';

async function recordVerdicts(commit: string): Promise<void> {
  const { sqliteStore, judgeText, PROTOCOLS } = await loadRelease(commit);
  const recorded = JSON.parse(fs.readFileSync(VERDICTS_FILE, 'utf8')) as Record<string, Verdicts>;
  const copy = path.join(scratch, 'copy.db');
  for (const database of DATABASES.filter((one) => !(one in recorded))) {
    fs.cpSync(path.join(import.meta.dirname, database), copy);
    const store = sqliteStore(copy);
    recorded[database] = await verdictsIn(store, (text) => judgeText(PROTOCOLS, text));
    await store.close();
  }
  fs.writeFileSync(VERDICTS_FILE, `${JSON.stringify(recorded, null, 2)}\n`);
}

try {
  const [, , commit] = process.argv;
  if (commit === undefined) throw new Error('Usage: node test/compat/record-verdicts.ts COMMIT');
  await recordVerdicts(commit);
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
