import { describe, expect, test } from 'vitest';
import { nextDeadline } from '#shared/engine/game/delivery.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import {
  AnyGame,
  botMove,
  CLOCK,
  headerOf,
  HOST,
  player,
  PROTOCOLS,
  randomRaids,
  RED,
} from '../../../support/any-game.ts';
import { prngOf } from '../../../support/prng.ts';
import { RAID_MS } from '#shared/engine/game/commands.ts';
import { PROTOCOLS as BUILT_IN } from '#shared/protocols/registry.ts';

const raid = (seat) => ({ type: 'raid', seat });
const recover = (seat) => ({ type: 'recover', seat });
const moveOf = (game, seat) => botMove(game.header, game.views.get(seat), game.state.at);

describe.each(PROTOCOLS)('raids in %s', (protocol) => {
  const newGame = (further = {}) => new AnyGame(headerOf(protocol, 'raid', { walk: [1000, 1000] }, further));

  test('only the red army and the host may raid, only on an existing seat that is not down, and never in a lesson', () => {
    const game = newGame();
    expect(game.act(raid('A1'), player('A2'))).toBe('not-your-act');
    expect(game.act(raid('A4'), RED)).toBe('unknown-seat');
    expect(game.act(recover('A1'), RED)).toBe('seat-up');
    expect([game.act(raid('A1'), RED), game.act(raid('P1'), HOST)]).toEqual([null, null]);
    expect(game.act(raid('A1'), HOST)).toBe('seat-down');
    expect(newGame({ lesson: { id: 'any' } }).act(raid('A1'), HOST)).toBe('not-your-act');
  });

  test('a seat recovers by itself after 30 seconds, and an earlier recovery cancels that', () => {
    const game = newGame();
    game.act(raid('A1'), RED, 500);
    game.act(raid('A2'), RED, 600);
    game.act(recover('A1'), RED, 700);
    expect(nextDeadline(game.state)).toBe(600 + RAID_MS);
    game.act({ type: 'arrive' }, CLOCK, 599 + RAID_MS);
    expect([...game.state.referee.messages.down]).toEqual(['A2']);
    game.act({ type: 'arrive' }, CLOCK, 600 + RAID_MS);
    expect(game.events.at(-1)).toMatchObject({ type: 'recovered', seat: 'A2', at: 600 + RAID_MS });
    expect(nextDeadline(game.state)).toBeNull();
  });

  test('a raided seat cannot move or receive, and after recovery cannot answer a letter from before the raid', () => {
    const game = newGame();
    game.act(moveOf(game, 'P1'), player('P1'));
    game.act(raid('A3'), RED);
    game.act({ type: 'arrive' }, CLOCK, 1000);
    expect(game.logs.get('A3').map(({ type }) => type)).toEqual(['crashed']);
    const answer = moveOf(game, 'A2');
    game.act(raid('A2'), RED);
    expect(game.act(answer, player('A2'))).toBe('seat-down');
    game.act(recover('A2'), RED);
    expect(game.act(answer, player('A2'))).toMatch(/^(not-delivered|letter-unknown)$/);
  });

  test('during a pause the host may raid, and the red army may not', () => {
    const game = newGame();
    game.act({ type: 'pause' }, HOST);
    expect([game.act(raid('A1'), RED), game.act(raid('A1'), HOST)]).toEqual(['paused', null]);
  });

  test('honest bots finish without breaking a rule despite random raids, and leave a valid record', () => {
    for (let seed = 1; seed <= 40; seed += 1) {
      const game = new AnyGame(headerOf(protocol, `raids ${seed}`));
      game.play(900_000, randomRaids(prngOf(seed), game.seats));
      expect(game.verdict, `seed ${seed}`).toMatchObject({ quadrant: 'sound', violations: [] });
      expect(readRecord(BUILT_IN, writeRecord(game)).ok, `seed ${seed}`).toBe(true);
    }
  });
});

test('a raided Paxos officer starts again with a higher number, even if promises for the old one still arrive', () => {
  const game = new AnyGame(headerOf('paxos', 'raid', { walk: [1000, 1000], ownCampAtOnce: false }));
  game.act({ type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 }, player('P1'));
  game.act({ type: 'arrive' }, CLOCK, 1000);
  for (const seat of ['A1', 'A2', 'A3']) game.act(moveOf(game, seat), player(seat));
  game.act(raid('P1'), RED);
  game.act(recover('P1'), RED);
  game.act({ type: 'arrive' }, CLOCK, 2000);
  expect(game.views.get('P1').received.size).toBe(3);
  expect(moveOf(game, 'P1')).toMatchObject({ type: 'prepare', n: 4 });
});
