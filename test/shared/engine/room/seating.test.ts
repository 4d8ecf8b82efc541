import { describe, expect, test } from 'vitest';
import { decideRoom } from '#shared/engine/room/decide.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import { seatingFor } from '#shared/engine/room/seating.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

const COMMIT = { protocol: 'two-phase-commit' };

/** A room in which m1, the host, and the other people have each asked for any seat. */
function roomOf(people, settings = {}, named = COMMIT) {
  const room = {
    state: evolveRoom(PROTOCOLS, NO_ROOM, {
      type: 'opened',
      code: 'K7Q4MX',
      settings: { ...defaultSettings(protocolIn(PROTOCOLS, named).outline), ...settings },
    }),
    /** Returns the code of the refusal, or null. */
    send(by, command) {
      const decision = decideRoom(protocolIn(PROTOCOLS, room.state.settings).outline, room.state, command, by, 'game');
      if (decision.ok)
        room.state = decision.events.reduce((state, event) => evolveRoom(PROTOCOLS, state, event), room.state);
      return decision.ok ? null : decision.code;
    },
    start: () => room.send('m1', { type: 'start' }),
    finish: () => (room.state = evolveRoom(PROTOCOLS, room.state, { type: 'over' })),
    places: () =>
      [
        ...[...room.state.chairs].map(([seat, { member, bot }]) => `${seat}:${member ?? (bot ? 'bot' : '-')}`),
        ...(room.state.red === null ? [] : [`red:${room.state.red}`]),
      ].join(' '),
  };
  for (let i = 1; i <= people; i += 1) {
    room.state = evolveRoom(PROTOCOLS, room.state, { type: 'joined', member: `m${i}`, token: `token ${i}` });
    room.last = room.send(`m${i}`, { type: 'sit', seat: 'any' });
  }
  return room;
}

describe('two-phase commit in free play', () => {
  test.each([
    [3, 'P1:m1 A1:m2 A2:m3'],
    [4, 'P1:m1 A1:m2 A2:m3 A3:m4'],
    [5, 'P1:m1 A1:m2 A2:m3 A3:m4 red:m5'],
    [6, 'P1:m1 A1:m2 A2:m3 A3:m4 A4:m6 red:m5'],
    [7, 'P1:m1 A1:m2 A2:m3 A3:m4 A4:m6 A5:m7 red:m5'],
  ])('%i people are seated as %s', (people, places) => {
    for (const armies of [2, 3]) {
      const room = roomOf(people, { armies });
      expect([room.last, room.start(), room.places()]).toEqual([null, null, places]);
      expect(seatingFor(twoPhaseCommit.outline, people).places).toEqual(
        places.split(' ').map((one) => one.split(':')[0]),
      );
    }
  });

  test('an eighth person finds no seat, and two people need bots', () => {
    expect(roomOf(8).last).toBe('no-free-seat');
    expect(roomOf(2).start()).toBe('seats-empty');
  });

  test('at the start, players and bots move up to fill empty seats between them', () => {
    const room = roomOf(2, { armies: 4 });
    room.send('m2', { type: 'sit', seat: 'A4' });
    room.send('m1', { type: 'bot', seat: 'A2', on: true });
    expect([room.start(), room.places()]).toEqual([null, 'P1:m1 A1:bot A2:m2']);
  });

  test('a program that moves up at the start is still seated as a program', () => {
    const room = roomOf(3, { armies: 3 });
    room.send('m3', { type: 'sit', seat: 'A3', program: true });
    expect(room.start()).toBeNull();
    expect(room.state.chairs.get('A2')).toMatchObject({ member: 'm3', program: true });
  });

  test('everyone moves on by one role after each game, and the red army is one of the roles', () => {
    const room = roomOf(5);
    const games = [1, 2, 3].map(() => {
      room.start();
      room.finish();
      return room.places();
    });
    expect(games.slice(1)).toEqual(['P1:m5 A1:m1 A2:m2 A3:m3 red:m4', 'P1:m4 A1:m5 A2:m1 A3:m2 red:m3']);
  });

  test.each([
    ['bots take the seats that people leave', 2, [], 'P1:bot A1:m1 A2:m2 A3:bot'],
    ['one person keeps their seat', 1, [], 'P1:m1 A1:bot A2:bot A3:bot'],
    ['seats that were changed by hand stay', 2, [{ type: 'sit', seat: 'A3' }], 'P1:m1 A1:bot A2:bot A3:m2'],
  ])('in the next game, %s', (_, people, commands, places) => {
    const room = roomOf(people);
    room.send('m1', { type: 'fill' });
    room.start();
    room.finish();
    for (const command of commands) room.send('m2', command);
    room.send('m1', { type: 'fill' });
    expect([room.start(), room.places()]).toEqual([null, places]);
  });

  test('a lesson keeps its seats', () => {
    const lesson = { lesson: { id: 'any' } };
    expect([roomOf(3, lesson).start(), roomOf(5, lesson).last]).toEqual(['seats-empty', 'no-free-seat']);
  });
});

test('a single game of Paxos neither grows, shrinks nor rotates', () => {
  expect([roomOf(4, {}, {}).start(), roomOf(7, {}, {}).last]).toEqual(['seats-empty', 'no-free-seat']);
  const room = roomOf(6, {}, {});
  const before = room.places();
  room.start();
  room.finish();
  expect([room.start(), room.places()]).toEqual([null, before]);
});
