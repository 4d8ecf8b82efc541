import { expect, test } from 'vitest';
import { stumbles } from '../../client/class/stumbles.ts';
import { Submission } from '../../client/letters/submission.svelte.ts';
import type { PlayerHeader } from '../../shared/paxos/play/header.ts';
import { newView } from '../../shared/paxos/play/view.ts';
import type { StuckOn } from '../../shared/wire/class-view.ts';
import type { PlayerGame } from '../../client/paxos/player-game.ts';
import { hintsOn } from '../../shared/paxos/play/help.ts';

const HEADER: PlayerHeader = {
  ...{ format: 'three-armies.record/1', id: 'g', armies: 3, acceptRule: 'textbook', tent: 'separate' },
  ...{ level: 'coached', wish: null },
} as const;

test('the desk is told of the third objection in a row, and of the right act that ends it', async () => {
  const told: (StuckOn | null)[] = [];
  let now = 1000;
  const play: PlayerGame = {
    ...{ header: HEADER, seat: 'P1', view: newView(HEADER, 'P1'), notebooks: [] },
    objected: stumbles(
      'g',
      () => now,
      (on) => told.push(on),
    ),
  };
  const submission = new Submission(play, () => Promise.resolve(null), hintsOn);
  const tries = async (type: 'accept' | 'prepare') =>
    submission.seal(type === 'prepare' ? { type, to: ['A1'], n: 1 } : { type, to: ['A1'], n: 1, value: '06:00' });
  await tries('prepare');
  // A page that was loaded anew clears what was told before.
  expect(told.splice(0)).toEqual([null]);
  for (; now < 4000; now += 1000) await tries('accept');
  expect(told.splice(0)).toEqual([{ session: 'g', rule: expect.stringMatching(/^O/) as string, since: 1000 }]);
  await tries('prepare');
  await tries('prepare');
  expect(told).toEqual([null]);
});
