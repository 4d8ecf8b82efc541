/**
 * The referee against its naive twin (test/conformance/naive), which recomputes everything from the whole history for each act. A
 * failure prints its seed; put that seed into FAILED_ONCE, so that it is tried for ever after.
 */
import { isDeepStrictEqual as same } from 'node:util';
import { describe, expect, test } from 'vitest';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { timeline } from '#shared/protocols/paxos/judge/timeline.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { readRecord, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { naiveBlame } from './naive/blame.ts';
import { naiveTimeline, naiveVerdict } from './naive/referee.ts';
import { randomGame, type RandomGame, type RandomGameOptions } from '../support/random-game.ts';
import { seedsFrom, shareOf } from '../support/seeds.ts';

const ARMIES = [3, 3, 5, 2, 7] as const;
/** Seeds on which the two once differed: blame, where a repaired notebook was read in two ways. */
const FAILED_ONCE = [2035, 2609, 2682, 3183, 5406];

function settingsOf(seed: number): RandomGameOptions {
  return {
    armies: ARMIES[seed % ARMIES.length] ?? 3,
    slips: seed % 7 === 0 ? 0 : 0.15,
    acceptRule: seed % 3 === 0 ? 'seed' : 'textbook',
    tent: seed % 4 === 0 ? 'shared' : 'separate',
  };
}

function recordOf({ header, events }: RandomGame): SessionRecord {
  return { header: { format: RECORD_FORMAT, ...header }, events };
}

function agreeOn({ header, events }: RandomGame): boolean {
  const { blame, ...verdict } = judgeRecord(recordOf({ header, events }));
  const blameByTwin = verdict.outcome === 'broken' ? naiveBlame(header, events) : [];
  return same(verdict, naiveVerdict(header, events)) && same(blame, blameByTwin);
}

/** The seeds, from `first` on, whose games fail: none, or the ones to look at. */
function failing(first: number, count: number, options: RandomGameOptions, holds: (game: RandomGame) => boolean) {
  return seedsFrom(first, count).filter((seed) => !holds(randomGame(seed, { ...settingsOf(seed), ...options })));
}

describe('the referee and the naive reference referee agree', () => {
  test.each([0, 1, 2, 3])('on short games with mistakes of every kind, part %i of 4', (part) => {
    expect(failing(1 + part * 5000, 5000, { length: 20 }, agreeOn)).toEqual([]);
  });

  test('on long games', () => {
    expect(failing(1, 300, {}, agreeOn)).toEqual([]);
  });

  test('on the seeds where they once disagreed', () => {
    expect(FAILED_ONCE.filter((seed) => !agreeOn(randomGame(seed, settingsOf(seed))))).toEqual([]);
  });

  test('on the state after each event, including the choosable values', () => {
    const agrees = (game: RandomGame) => same([...timeline(recordOf(game))], naiveTimeline(game.header, game.events));
    expect(failing(1, 600, { length: 30 }, agrees)).toEqual([]);
  });

  test('and every random game survives a round trip through writeRecord and readRecord', () => {
    const isRecord = (game: RandomGame) => {
      const record = recordOf(game);
      return same(readRecord(writeRecord(record)), { ok: true, record });
    };
    expect(failing(1, 500, {}, isRecord)).toEqual([]);
  });
});

describe('theorems', () => {
  test('play that follows the rules never breaks agreement, and has no violations', () => {
    const isSound = (game: RandomGame) => {
      const { violations, outcome } = judgeRecord(recordOf(game));
      return violations.length === 0 && outcome !== 'broken';
    };
    expect(failing(1, 1500, { slips: 0 }, isSound)).toEqual([]);
  });

  test('once a value is chosen in play that follows the rules, it is the only value that can still be chosen', () => {
    let moments = 0;
    const isExact = (game: RandomGame) =>
      [...timeline(recordOf(game))].every(({ chosen, choosable }) => {
        if (chosen.length > 0) moments += 1;
        return chosen.length === 0 || same(choosable, chosen);
      });
    expect(failing(1, 600, { slips: 0 }, isExact)).toEqual([]);
    expect(moments).toBeGreaterThan(shareOf(1000));
  });

  test('every broken agreement has an unsafe violation', () => {
    let broken = 0;
    const isExplained = (game: RandomGame) => {
      const { violations, outcome } = judgeRecord(recordOf(game));
      if (outcome === 'broken') broken += 1;
      return outcome !== 'broken' || violations.some(({ severity }) => severity === 'unsafe');
    };
    expect(failing(1, 1000, {}, isExplained)).toEqual([]);
    expect(broken).toBeGreaterThanOrEqual(shareOf(30));
  });
});
