import { describe, expect, test } from 'vitest';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import { seatOf } from '#shared/engine/room/parts/members.ts';
import { given, manned, OPEN, OVER, PLAYING, sat } from '../../../support/given-room.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const FREE = { member: null, bot: false };
const BOT = { member: null, bot: true };

describe('a room', () => {
  test('opens with free seats, and its first member is the host for good', () => {
    const room = given(...OPEN, { type: 'left', member: 'm2' });
    expect(room).toMatchObject({
      code: 'K7Q4MX',
      phase: 'lobby',
      host: 'm1',
      session: null,
      joined: 4,
      released: false,
    });
    expect([...room.chairs]).toEqual(seatsOf(3).map((seat) => [seat, FREE]));
    expect([...room.members]).toEqual(['m1', 'm3', 'm4'].map((member) => [member, `hash of ${member}`]));
  });

  test('does not mutate earlier states when events are applied', () => {
    const before = given(...PLAYING);
    const text = JSON.stringify([...before.chairs, ...before.members, ...before.held]);
    for (const event of [{ type: 'left', member: 'm2' }, sat('m4', 'A2'), manned('A3', false)]) {
      evolveRoom(PROTOCOLS, before, event);
    }
    expect(JSON.stringify([...before.chairs, ...before.members, ...before.held])).toBe(text);
    expect([...NO_ROOM.members, ...NO_ROOM.chairs, ...NO_ROOM.held]).toEqual([]);
  });
});

describe('seats', () => {
  test('moving frees the previous seat, and takes the new one from its bot', () => {
    const room = given(...OPEN, manned('A2'), sat('m2', 'P1'), sat('m2', 'A2'));
    expect(room.chairs.get('P1')).toEqual(FREE);
    expect(room.chairs.get('A2')).toEqual({ member: 'm2', bot: false });
    expect(seatOf(room, 'm2')).toBe('A2');
    expect(seatOf(room, 'm3')).toBeNull();
  });

  test('a seat still belongs to its player while a bot covers it', () => {
    expect(given(...OPEN, sat('m2', 'P1'), manned('P1')).chairs.get('P1')).toEqual({ member: 'm2', bot: true });
  });

  test.each(['stood', 'left'] as const)(
    'a seat whose player has %s becomes free between games, and goes to a bot during a game',
    (type) => {
      expect(given(...OPEN, sat('m2', 'P1'), { type, member: 'm2' }).chairs.get('P1')).toEqual(FREE);
      expect(given(...PLAYING, { type, member: 'm2' }).chairs.get('P1')).toEqual(BOT);
      expect(given(...OVER, { type, member: 'm2' }).chairs.get('P1')).toEqual(FREE);
    },
  );

  test('changing the number of armies removes or adds their seats', () => {
    const two = { ...ROOM_DEFAULTS, armies: 2 };
    const few = given(...OPEN, sat('m2', 'P1'), sat('m3', 'A3'), { type: 'settled', settings: two });
    expect([...few.chairs.keys()]).toEqual(seatsOf(2));
    expect([seatOf(few, 'm2'), seatOf(few, 'm3')]).toEqual(['P1', null]);
    const many = given(...OPEN, sat('m3', 'A3'), { type: 'settled', settings: { ...two, armies: 5 } });
    expect([...many.chairs.keys()]).toEqual(seatsOf(5));
    expect(seatOf(many, 'm3')).toBe('A3');
  });
});

describe('games', () => {
  test('record who held which seat, whether they sat down before the start or during the game', () => {
    expect([...given(...PLAYING).held]).toEqual([
      ['hash of m2', 'P1'],
      ['hash of m3', 'A1'],
    ]);
    const later = given(...PLAYING, sat('m4', 'A2'), { type: 'stood', member: 'm4' });
    expect(later.held.get('hash of m4')).toBe('A2');
    // What happens between games is no game's.
    expect(given(...OVER, sat('m4', 'A2')).held.has('hash of m4')).toBe(false);
    const next = given(...OVER, sat('m4', 'A2'), { type: 'stood', member: 'm2' }, { type: 'begun', session: 'second' });
    expect([...next.held]).toEqual([
      ['hash of m3', 'A1'],
      ['hash of m4', 'A2'],
    ]);
  });

  test('go from lobby to playing to over, and a new game resets the record’s release', () => {
    expect(given(...PLAYING)).toMatchObject({ phase: 'playing', session: 'first' });
    const released = given(...OVER, { type: 'released' });
    expect(released).toMatchObject({ phase: 'over', session: 'first', released: true });
    const next = given(...OVER, { type: 'released' }, { type: 'begun', session: 'second' });
    expect(next).toMatchObject({ phase: 'playing', session: 'second', released: false });
  });

  test('get a header with the room’s settings and a preferred attack time for each officer', () => {
    const header = gameHeader(paxos.outline, { ...ROOM_DEFAULTS, armies: 2, wishes: ['06:30'] }, 'session', 'seed');
    expect(header).toMatchObject({ id: 'session', seed: 'seed', armies: 2, wishes: { P1: '06:30', P2: '06:00' } });
    expect(header['pace']).toEqual(ROOM_DEFAULTS.pace);
  });
});
