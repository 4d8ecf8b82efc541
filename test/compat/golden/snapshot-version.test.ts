/** A stored snapshot is trusted while its version is current, so the version must rise with any change to what it holds. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { scopesOf, workToArchive } from '#shared/class/marks/shelves.ts';
import { peopleIn } from '#shared/class/homework/attempts.ts';
import { assignmentViews } from '#shared/host/class/homework/assignment-views.ts';
import { SNAPSHOT_VERSION } from '#shared/host/class/whole/snapshots.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { withEvent } from '../../support/class-state.ts';
import { withNamesInFiles } from './field-names.ts';

/**
 * For each version: a digest of what snapshots hold after every line of the golden logs, and how many lines of each log it
 * covers. Never edit a row. Raise `SNAPSHOT_VERSION` and add one.
 */
const DIGESTS = {
  7: { lines: [73, 24, 64, 31], digest: '1c23aec4a9faf482' },
  8: { lines: [73, 24, 65, 35], digest: 'ace688798f7c7bee' },
  9: { lines: [73, 24, 72, 39], digest: 'c07b59d724f183c1' },
  10: { lines: [73, 24, 78, 40], digest: 'acc6475d6bdcd533' },
};

const LOGS = ['class', 'term', 'prepared', 'battles'];

const linesOf = (name) =>
  readFileSync(new URL(`${name}.jsonl`, import.meta.url), 'utf8')
    .trimEnd()
    .split('\n');

/** The order of an object's fields means nothing. */
function ordered(_, value) {
  if (value instanceof Map || value instanceof Set) return [...value];
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
}

function digestOf(lines) {
  const hash = createHash('sha256');
  for (const [i, name] of LOGS.entries()) {
    let state = NO_CLASS;
    for (const line of linesOf(name).slice(0, lines[i])) {
      state = withEvent(state, JSON.parse(line));
      const shelves = scopesOf(state).map((scope) => workToArchive(ALL_PROTOCOLS, state, scope));
      hash.update(
        JSON.stringify(
          [withNamesInFiles(state), shelves, assignmentViews(ALL_PROTOCOLS, state), peopleIn(state)],
          ordered,
        ),
      );
    }
  }
  return hash.digest('hex').slice(0, 16);
}

test('the same log gives the same snapshot until the snapshots’ version is raised', () => {
  const lines = LOGS.map((name) => linesOf(name).length);
  const row = JSON.stringify({ lines, digest: digestOf(lines) });
  const advice = `Raise SNAPSHOT_VERSION in shared/host/class/whole/snapshots.ts, and give the new version this row in DIGESTS: ${row}`;
  const known = DIGESTS[SNAPSHOT_VERSION];
  expect(known, advice).toBeDefined();
  expect(digestOf(known.lines), advice).toBe(known.digest);
});
