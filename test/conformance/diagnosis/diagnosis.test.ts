/** Every explanation of a game is true. A failure names the game by its seed, and each statement that the record doesn't bear out. */
import { describe, expect, test } from 'vitest';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import type { SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { LESSONS } from '../../support/built-in-lessons.ts';
import { randomGame } from '../../support/random-game.ts';
import { readScenes } from '../../support/scene/files.ts';
import { playScene } from '../../support/scene/play.ts';
import { playScene as playLesson } from '../../support/scene-play.ts';
import { isLong, seedsFrom } from '../../support/seeds.ts';
import { sloppyGame } from '../../support/sloppy-game.ts';
import { playMatch, playSet, type Mistaken } from './battles.ts';
import { faultsIn } from './checker.ts';
import { pagesOf } from './pages.ts';

type Play = (seed: number) => SessionRecord | Promise<readonly SessionRecord[]>;

/** These games are costly, so the quick run has only a fiftieth of them. */
const seedsUpTo = (count: number): readonly number[] => seedsFrom(1, isLong ? count : count / 5);

/** The false statements about the games of these seeds, and the kinds of failure that they had. */
async function check(seeds: readonly number[], play: Play) {
  const faults: string[] = [];
  const failures = new Set<string>();
  for (const seed of seeds) {
    for (const [nth, { header, events }] of [await play(seed)].flat().entries()) {
      const pages = pagesOf({ header: { format: RECORD_FORMAT, ...header }, events });
      faults.push(...faultsIn(pages).map((fault) => `Seed ${seed}, game ${nth + 1}: ${fault}`));
      failures.add(pages.account.failure?.kind ?? 'none');
    }
  }
  return { faults, failures: [...failures] };
}

const noFaultIn = (...failures: readonly string[]) => ({ faults: [], failures: expect.arrayContaining(failures) });

describe('games on the real host are explained truly', () => {
  // A set has four battles, which makes 3,000 in all.
  test.each([
    ['nobody', 100, 'none'],
    ['one', 250, 'split'],
    ['several', 200, 'split'],
    ['everybody', 200, 'split'],
  ] as const)('in battles with mistaken players: %s', async (who, sets, failure) => {
    expect(await check(seedsUpTo(sets), (seed) => playSet(seed, who))).toEqual(noFaultIn(failure));
  });

  const whoErrs = (seed: number): Mistaken => (['nobody', 'everybody', 'one', 'several'] as const)[seed % 4];

  test('in battles of five armies', async () => {
    expect(await check(seedsUpTo(40), (seed) => playSet(seed, whoErrs(seed), 5))).toEqual(noFaultIn('split'));
  });

  test('in matches among friends', async () => {
    expect(await check(seedsUpTo(48), (seed) => playMatch(seed, whoErrs(seed)))).toEqual(noFaultIn('none'));
  });
});

test.each(readScenes().map((scene) => [scene.name, scene] as const))('the scene %s is explained truly', (_, scene) => {
  expect(faultsIn(pagesOf(playScene(scene).record))).toEqual([]);
});

test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))('the lesson %s is explained truly', (_, lesson) => {
  const bots = { seats: seatsOf(lesson.armies), until: 900_000, wakes: () => [], first: () => false };
  const { play } = playLesson(lesson, 1, bots);
  expect(faultsIn(pagesOf(play))).toEqual([]);
});

describe('games with slips of every kind are explained truly', () => {
  test('with any number of armies, either accept rule and either tent', async () => {
    expect(await check(seedsUpTo(1000), randomGame)).toEqual(noFaultIn('split', 'astray'));
  });

  test('in the rain', async () => {
    const rainyGame: Play = (seed) => randomGame(seed, { armies: 3, rain: 0.04, slips: seed % 2 === 0 ? 0.1 : 0 });
    expect(await check(seedsUpTo(1000), rainyGame)).toEqual(noFaultIn('astray'));
  });

  test('with raids, and bots that cover for people', async () => {
    expect(await check(seedsUpTo(600), (seed) => sloppyGame('paxos', seed))).toEqual(noFaultIn('astray'));
  });
});
