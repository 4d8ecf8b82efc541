import { describe, expect, test } from 'vitest';
import { seatsOf } from '#shared/engine/game/seats.ts';
import type { RoomCommand, InternalRoomCommand } from '#shared/engine/room/commands.ts';
import { decideRoomInternal, decideRoom } from '#shared/engine/room/decide.ts';
import type { RoomEvent } from '#shared/engine/room/events.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { given, manned, OPEN, OVER, PLAYING, sat } from '../../../support/given-room.ts';
import { done, refused } from '../../../support/room-decides.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const settle: Extract<RoomCommand, { type: 'settle' }> = {
  type: 'settle',
  settings: { ...ROOM_DEFAULTS, armies: 2 },
};

describe('bots', () => {
  test('the host puts one on any seat, and takes it off', () => {
    done(given(...OPEN), 'm1', { type: 'bot', seat: 'A2', on: true }, manned('A2'));
    done(given(...PLAYING), 'm1', { type: 'bot', seat: 'P1', on: true }, manned('P1'));
    done(given(...OPEN, manned('A2')), 'm1', { type: 'bot', seat: 'A2', on: false }, manned('A2', false));
    done(given(...OPEN), 'm1', { type: 'bot', seat: 'A2', on: false });
  });

  test('a player can only take their own seat back from a bot', () => {
    const room = given(...PLAYING, manned('P1'));
    done(room, 'm2', { type: 'bot', seat: 'P1', on: false }, manned('P1', false));
    refused(room, 'm2', { type: 'bot', seat: 'P1', on: true }, 'not-host');
    refused(room, 'm2', { type: 'bot', seat: 'A2', on: false }, 'not-host');
    refused(room, 'm3', { type: 'bot', seat: 'P1', on: false }, 'not-host');
  });

  test('removing the bot from an otherwise empty seat during a game is refused with game-on', () => {
    refused(given(...PLAYING), 'm1', { type: 'bot', seat: 'A2', on: false }, 'game-on');
  });

  test('fill puts a bot on every empty seat', () => {
    const rest = (['P2', 'A1', 'A2', 'A3'] as const).map((seat) => manned(seat));
    done(given(...OPEN, sat('m2', 'P1'), manned('P3')), 'm1', { type: 'fill' }, ...rest);
    done(given(...PLAYING), 'm1', { type: 'fill' });
  });
});

describe('games', () => {
  test('start begins a game with the given id, but only if every seat is filled and no game is running', () => {
    const begun: RoomEvent = { type: 'begun', session: 'next' };
    const full = [...OPEN, ...seatsOf(3).map((seat) => manned(seat))];
    done(given(...full), 'm1', { type: 'start' }, begun);
    done(given(...OVER), 'm1', { type: 'start' }, begun);
    refused(given(...OPEN, sat('m2', 'P1')), 'm1', { type: 'start' }, 'seats-empty');
    refused(given(...full, manned('A3', false)), 'm1', { type: 'start' }, 'seats-empty');
    refused(given(...PLAYING), 'm1', { type: 'start' }, 'game-on');
  });

  test('settings can be changed only between games', () => {
    const settled: RoomEvent = { type: 'settled', settings: settle.settings };
    done(given(...OPEN), 'm1', settle, settled);
    done(given(...OVER), 'm1', settle, settled);
    refused(given(...PLAYING), 'm1', settle, 'game-on');
  });

  test('the record can be released only after the game ends', () => {
    done(given(...OVER), 'm1', { type: 'release' }, { type: 'released' });
    refused(given(...OPEN), 'm1', { type: 'release' }, 'no-record');
    refused(given(...PLAYING), 'm1', { type: 'release' }, 'no-record');
  });
});

describe('questions in a homework attempt', () => {
  const ATTEMPT = PLAYING.map((event): RoomEvent => (event.type === 'opened' ? { ...event, attempt: 1 } : event));
  const reply = { type: 'reply', question: 0, answer: true } as const;
  const replied: RoomEvent = { ...reply, type: 'replied', seq: 9 };

  test('an answer is stored with its position in the game, and a second answer to the same question is refused', () => {
    expect(decideRoom(paxos.outline, given(...ATTEMPT), reply, 'm2', 'next', 9)).toEqual({
      ok: true,
      events: [replied],
    });
    expect(given(...ATTEMPT, replied).replies).toEqual([{ question: 0, answer: true, seq: 9 }]);
    refused(given(...ATTEMPT, replied), 'm2', reply, 'no-question');
    done(
      given(...ATTEMPT, replied),
      'm2',
      { ...reply, question: 1 },
      { ...reply, type: 'replied', question: 1, seq: 0 },
    );
  });

  test('an answer is refused from a member without a seat, and once the game is over', () => {
    refused(given(...ATTEMPT), 'm1', reply, 'no-question');
    refused(given(...ATTEMPT, { type: 'over' }), 'm2', reply, 'no-question');
  });
});

describe('internal commands', () => {
  test('join gives each member the next pseudonym, also after somebody left', () => {
    const join = { type: 'join', token: 'hash' } as const;
    const left = given(...OPEN, { type: 'left', member: 'm4' });
    expect(decideRoomInternal(left, join, 80)).toEqual({
      ok: true,
      events: [{ type: 'joined', member: 'm5', token: 'hash' }],
    });
    expect(decideRoomInternal(left, join, 3)).toEqual({ ok: false, code: 'room-full' });
  });

  test('open creates the room, and close ends a running game', () => {
    const settings = ROOM_DEFAULTS;
    const opened = { type: 'opened', code: 'K7Q4MX', settings } as const;
    expect(
      decideRoomInternal(given(), { type: 'open', code: 'K7Q4MX', settings, class: null, attempt: null }, 80),
    ).toEqual({
      ok: true,
      events: [opened],
    });
    expect(decideRoomInternal(given(...PLAYING), { type: 'close' }, 80)).toEqual({
      ok: true,
      events: [{ type: 'over' }],
    });
    expect(decideRoomInternal(given(...OVER), { type: 'close' }, 80)).toEqual({ ok: true, events: [] });
  });
});

describe('a class’s pause question', () => {
  const internal = (room: readonly RoomEvent[], one: InternalRoomCommand) =>
    decideRoomInternal(given(...room), one, 80);
  const frozen = (still: boolean): RoomEvent => ({ type: 'frozen', still });

  test.each([true, false])('is logged once, with whether the game was already paused: %s', (still) => {
    expect(internal(PLAYING, { type: 'freeze', still })).toEqual({ ok: true, events: [frozen(still)] });
    expect(internal([...PLAYING, frozen(still)], { type: 'freeze', still: true })).toEqual({ ok: true, events: [] });
    expect(given(...PLAYING, frozen(still)).frozen).toEqual({ still });
  });

  test('logs its end only once', () => {
    const room = [...PLAYING, frozen(true)];
    expect(internal(room, { type: 'thaw' })).toEqual({ ok: true, events: [{ type: 'thawed' }] });
    expect(given(...room, { type: 'thawed' }).frozen).toBeNull();
    expect(internal(PLAYING, { type: 'thaw' })).toEqual({ ok: true, events: [] });
  });

  test('is asked only while a game is on', () => {
    for (const room of [OPEN, OVER]) {
      expect(internal(room, { type: 'freeze', still: false })).toEqual({ ok: true, events: [] });
    }
  });
});
