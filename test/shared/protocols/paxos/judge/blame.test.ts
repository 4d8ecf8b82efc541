import { describe, expect, test } from 'vitest';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { findingsAsPlayed, repairGame } from '#shared/protocols/paxos/judge/repair.ts';
import { review } from '#shared/protocols/paxos/judge/review.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import type { Violation } from '#shared/protocols/paxos/finding.ts';
import { paxosImpossibility } from '#shared/protocols/paxos/possible.ts';
import { agreementHolds } from '#shared/protocols/paxos/referee.ts';
import { addToLog, newMessageLog } from '#shared/engine/game/message-log.ts';
import { randomGame, type RandomGame } from '../../../../support/random-game.ts';

/** Broken games, by seed. */
function brokenGames(count: number): { seed: number; game: RandomGame; blame: readonly Violation[] }[] {
  const games = [];
  for (let seed = 1; games.length < count && seed < 20_000; seed += 1) {
    const game = randomGame(seed, { armies: seed % 4 === 0 ? 5 : 3, slips: 0.12 });
    const header = { format: RECORD_FORMAT, ...game.header } as const;
    const { outcome, blame } = judgeRecord({ header, events: game.events });
    if (outcome === 'broken') games.push({ seed, game, blame });
  }
  return games;
}

const GAMES = brokenGames(60);

function mended({ header, events }: RandomGame, set: readonly Violation[]) {
  return repairGame(header, events, findingsAsPlayed(header, events), new Set(set.map(({ seq }) => seq)));
}

describe('blame', () => {
  test('the sample has 60 games with broken agreement', () => {
    expect(GAMES).toHaveLength(60);
  });

  test('correcting all the blamed moves always restores agreement', () => {
    for (const { seed, game, blame } of GAMES) {
      expect(agreementHolds(mended(game, blame).referee), `seed ${seed}`).toBe(true);
    }
  });

  test('is minimal: no violation can be left out, and no single root cause would do in place of several', () => {
    for (const { seed, game, blame } of GAMES) {
      for (const spared of blame) {
        const rest = blame.filter((violation) => violation !== spared);
        expect(agreementHolds(mended(game, rest).referee), `seed ${seed}`).toBe(false);
      }
      if (blame.length < 2) continue;
      const roots = review(game.header, game.events).violations.filter((v) => v.root && v.severity === 'unsafe');
      for (const root of roots) {
        expect(agreementHolds(mended(game, [root]).referee), `seed ${seed}`).toBe(false);
      }
    }
  });

  test('it names unsafe acts, in seq order', () => {
    for (const { seed, blame } of GAMES) {
      expect(blame.length, `seed ${seed}`).toBeGreaterThan(0);
      expect(
        blame.every(({ severity }) => severity === 'unsafe'),
        `seed ${seed}`,
      ).toBe(true);
      expect([...blame].sort((a, b) => a.seq - b.seq)).toEqual(blame);
    }
  });

  test('correcting an empty set of moves leaves the game’s events unchanged', () => {
    for (const { seed, game } of GAMES) expect(mended(game, []).events, `seed ${seed}`).toEqual(game.events);
  });

  test('every event of a repaired game is possible', () => {
    for (const { seed, game, blame } of GAMES) {
      const table = newMessageLog(game.header.armies);
      for (const event of mended(game, blame).events) {
        expect(paxosImpossibility(table, event), `seed ${seed}, event ${event.seq}`).toBeNull();
        addToLog(table, event);
      }
    }
  });

  test('is found even in a game with very many broken rules', () => {
    const events = manyBroken();
    const { outcome, blame } = judgeRecord({
      header: { format: RECORD_FORMAT, id: 'many', armies: 3, acceptRule: 'textbook', tent: 'separate' },
      events,
    });
    expect(outcome).toBe('broken');
    expect(blame.length).toBeGreaterThan(0);
  });
});

/** Forty officers' proposals without any promise, each accepted: forty values are chosen, and each officer erred. */
function manyBroken() {
  const events: RandomGame['events'][number][] = [];
  const add = (event: object) => {
    const seq = events.length + 1;
    events.push({ seq, at: seq, ...event } as RandomGame['events'][number]);
  };
  for (let n = 1; n <= 40; n += 1) {
    for (const to of ['A1', 'A2'] as const) {
      const id = `L${n}${to}`;
      const value = `${n}:00`;
      add({ type: 'sent', letter: { id, from: 'P1', to, kind: 'accept', n, value } });
      add({ type: 'delivered', letter: id });
      const reply = { id: `R${n}${to}`, from: to, to: 'P1', kind: 'accepted', n, value, re: id };
      add({ type: 'answered', by: to, re: id, notebook: { promised: n, accepted: { n, value } }, reply });
    }
  }
  return events;
}
