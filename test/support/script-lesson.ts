/** Lessons in the first format, as release 0.2.0 shipped them. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { ScriptLesson } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

export function scriptLesson(id: 'one-after-another' | 'lost-notebook'): ScriptLesson {
  const read = parseLesson(
    readFileSync(path.join(import.meta.dirname, '../shared/learning/lessons/version-1', `${id}.json`), 'utf8'),
  );
  if (!read.ok || !('stage' in read.lesson)) throw new Error(`${id} is no longer a valid version-1 lesson`);
  return read.lesson as ScriptLesson;
}
