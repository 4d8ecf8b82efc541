import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { NO_METRICS } from '#shared/host/base/deps.ts';
import { GroupCommit } from '#shared/host/base/group-commit.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';

/** The rooms take turns to write, one each millisecond. Returns the commits and the longest wait of the third second. */
async function play(rooms: number) {
  const clock = fakeClock();
  const seen = { commits: 0, longestWait: 0 };
  const store = {
    commit: () => {
      seen.commits += 1;
      return Promise.resolve([]);
    },
  };
  const commit = new GroupCommit({ store, clock, metrics: NO_METRICS, pacesCommits: true, onError: () => undefined });
  const writers = Array.from({ length: rooms }, () => {
    const writer = {
      since: 0,
      take: () => [],
      kept: () => (seen.longestWait = Math.max(seen.longestWait, clock.now() - writer.since)),
    };
    return writer;
  });
  for (let ms = 0; ms < 3000; ms += 1) {
    if (ms === 2000) Object.assign(seen, { commits: 0, longestWait: 0 });
    writers[ms % rooms].since = clock.now();
    commit.add(writers[ms % rooms]);
    await turn();
    clock.advance(1);
    await turn();
  }
  return seen;
}

test('a few rooms never wait for a commit, however often they write', async () => {
  expect(await play(5)).toEqual({ commits: 1000, longestWait: 0 });
});

test('hundreds of rooms share forty commits a second, and wait no longer than the gap between two', async () => {
  expect(await play(400)).toEqual({ commits: 40, longestWait: 25 });
});
