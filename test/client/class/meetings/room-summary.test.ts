import { describe, expect, test } from 'vitest';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import {
  roomSummaryOf,
  updateSummary,
  newSummaryFold,
  MOVE_OVERDUE_MS,
  type RoomSummary,
  type SummaryFold,
} from '#client/class/meetings/rooms/room-summary.ts';
import { newWatchedGame, watchEvent, type WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import { exampleText } from '../../../support/example-text.ts';
import { headerFor, newPlay, playWithBots } from '../../../support/play.ts';
import { hostedRoom } from '../../support/board.ts';
import { ROOM_IDLE_MS } from '#client/class/base/protocol-parts.ts';
import { paxos } from '../../support/class-protocols.ts';

const SETTINGS = { armies: 3, acceptRule: 'textbook', tent: 'separate' } as const;
const EVERYONE = Object.fromEntries(seatsOf(3).map((seat) => [seat, {}]));

type Shape = Parameters<typeof hostedRoom>[1];

function watched(events: readonly GameEvent[]): { readonly witnessed: WatchedGame; readonly trace: SummaryFold } {
  const witnessed = newWatchedGame(paxos, SETTINGS);
  for (const event of events) watchEvent(witnessed, event);
  const trace = newSummaryFold();
  updateSummary(paxos, trace, witnessed);
  return { witnessed, trace };
}

function summary(events: readonly GameEvent[], now: number, shape: Shape = {}): RoomSummary {
  const { witnessed, trace } = watched(events);
  return roomSummaryOf(hostedRoom('ROOM01', { people: EVERYONE, ...shape }), witnessed, trace, now);
}

function example(name: string): readonly GameEvent[] {
  const result = readRecord(exampleText(name));
  if (!result.ok) throw new Error(result.flaw.code);
  return result.record.events as readonly GameEvent[];
}

let seq = 0;
const numbered = (at: number) => ({ seq: (seq += 1), at });

const prepare = (at: number, n: number, from: 'P1' | 'P2' | 'P3' = 'P1'): GameEvent => ({
  ...numbered(at),
  type: 'sent',
  letter: { id: `L${n}`, from, to: 'A2', kind: 'prepare', n },
});
const departs = (at: number, n: number, due: number | null): GameEvent => ({
  ...numbered(at),
  type: 'departed',
  letter: `L${n}`,
  copy: 1,
  due,
  fate: 'arrive',
  until: null,
});
const arrives = (at: number, n: number): GameEvent => ({
  ...numbered(at),
  type: 'delivered',
  letter: `L${n}`,
  copy: 1,
});
const silent = (at: number, n: number): GameEvent => ({
  ...numbered(at),
  type: 'answered',
  by: 'A2',
  re: `L${n}`,
  notebook: { promised: 0, accepted: null },
  reply: null,
});

describe('a game’s outcome', () => {
  test('a game that bots finish shows one chosen time, no mistakes, and who knows the time', () => {
    const play = playWithBots(newPlay(headerFor('board')));
    const told = summary(play.events, play.state.at, { phase: 'over' });
    expect(told.outcome).toEqual({ kind: 'chosen', value: [...play.state.referee.chosenValues][0] });
    expect([told.phase, told.slips]).toEqual(['over', []]);
    expect(told.knowing.length).toBeGreaterThan(0);
  });

  test('two chosen times are a broken agreement, in the order in which they were chosen', () => {
    const told = summary(example('break-g3'), 60_000);
    expect(told.outcome).toEqual({ kind: 'broken', values: ['06:00', '07:00'] });
    expect(told.slips.map(({ rule }) => rule)).toContain('G3');
  });

  test('each mistaken move is listed, as it will be when the game is over', () => {
    const accept = (n: number, from: 'P1' | 'P2'): GameEvent => ({
      ...numbered(0),
      type: 'sent',
      letter: { id: `L${n}`, from, to: 'A1', kind: 'accept', n, value: '06:00' },
    });
    expect(summary([accept(1, 'P1'), accept(4, 'P1'), accept(2, 'P2')], 0).slips).toMatchObject([
      { rule: 'O1', seat: 'P1', move: { facts: { n: 1 } } },
      { rule: 'O1', seat: 'P1', move: { facts: { n: 4 } } },
      { rule: 'O1', seat: 'P2', move: { facts: { n: 2 } } },
    ]);
  });

  test('following the log again doesn’t count earlier events twice', () => {
    const { witnessed, trace } = watched([prepare(0, 1)]);
    updateSummary(paxos, trace, witnessed);
    watchEvent(witnessed, prepare(0, 2));
    updateSummary(paxos, trace, witnessed);
    expect([trace.read, roomSummaryOf(hostedRoom('ROOM01', {}), witnessed, trace, 0).numbers]).toEqual([2, 2]);
  });

  test('a playing room has no outcome until its game has loaded', () => {
    expect(roomSummaryOf(hostedRoom('ROOM01', {}), null, newSummaryFold(), 0)).toMatchObject({
      phase: 'playing',
      outcome: null,
    });
  });
});

describe('a room is stuck', () => {
  test('when nothing moves and nobody has acted for a minute of game time', () => {
    const events = [prepare(1000, 1), departs(1000, 1, 5000), arrives(5000, 1), silent(6000, 1)];
    expect(summary(events, 6000 + ROOM_IDLE_MS - 1).outcome).toEqual({ kind: 'undecided' });
    expect(summary(events, 6000 + ROOM_IDLE_MS).outcome).toEqual({ kind: 'stuck', since: 6000, numbers: null });
  });

  test('not while a letter is on its way, unless that letter is being held up', () => {
    const late = 10 * ROOM_IDLE_MS;
    const walking = summary([prepare(0, 1), departs(0, 1, late + 1)], late);
    expect([walking.outcome?.kind, walking.held]).toEqual(['undecided', 0]);
    const held = summary([prepare(0, 1), departs(0, 1, null)], late);
    expect([held.outcome?.kind, held.held]).toEqual(['stuck', 1]);
  });

  test('when more ballot numbers have been tried since the last acceptance than there are officers', () => {
    const tried = [1, 2, 4, 5].map((n) => prepare(0, n));
    expect(summary(tried.slice(0, 3), 0).outcome).toEqual({ kind: 'undecided' });
    expect(summary(tried, 0).outcome).toEqual({ kind: 'stuck', since: 0, numbers: 4 });
    const vote: readonly GameEvent[] = [
      { ...numbered(0), type: 'sent', letter: { id: 'V', from: 'P1', to: 'A1', kind: 'accept', n: 1, value: '06:00' } },
      { ...numbered(0), type: 'delivered', letter: 'V', copy: 0 },
      {
        ...numbered(0),
        type: 'answered',
        by: 'A1',
        re: 'V',
        notebook: { promised: 1, accepted: { n: 1, value: '06:00' } },
        reply: { id: 'W', from: 'A1', to: 'P1', kind: 'accepted', n: 1, value: '06:00', re: 'V' },
      },
    ];
    const voted = summary([...tried, ...vote], 0);
    expect([voted.outcome, voted.votes]).toEqual([{ kind: 'undecided' }, { value: '06:00', count: 1 }]);
  });

  test('but not once the game is over', () => {
    expect(summary([prepare(0, 1)], 10 * ROOM_IDLE_MS, { phase: 'over' }).outcome).toEqual({ kind: 'undecided' });
  });

  test('in the example game “duel”', () => {
    const duel = example('duel').filter(({ type }) => type !== 'ended');
    expect(summary(duel, duel.at(-1)?.at ?? 0).outcome).toMatchObject({ kind: 'stuck' });
  });
});

describe('players', () => {
  test('who leave a letter unanswered for 40 seconds are idle, until they deal with it', () => {
    const events = [prepare(0, 1), arrives(0, 1)];
    const idle = (now: number, more: readonly GameEvent[] = []) =>
      summary([...events, ...more], now).idle.filter(({ seat }) => seat === 'A2');
    expect(idle(MOVE_OVERDUE_MS - 1)).toEqual([]);
    expect(idle(MOVE_OVERDUE_MS)).toEqual([{ seat: 'A2', todo: 'letter', since: 0, begins: false }]);
    expect(idle(ROOM_IDLE_MS, [silent(1000, 1)])).toEqual([]);
    // A late copy of a letter that was answered asks for nothing.
    expect(idle(ROOM_IDLE_MS, [silent(1000, 1), arrives(1500, 1)])).toEqual([]);
  });

  test('an officer who has something to do and does nothing is idle, until they give the order', () => {
    const officers = (events: readonly GameEvent[], now = ROOM_IDLE_MS + 5000) =>
      summary(events, now).idle.map(({ seat, todo, since }) => [seat, todo, since]);
    // Who has sent a number leaves the others time to answer. Who has sent none is asked to begin.
    const both = [prepare(4000, 1), prepare(5000, 2, 'P2')];
    expect(officers(both, 63_999)).toEqual([['P3', 'first', 0]]);
    // The 20 seconds in which the desk told them to wait don't count.
    expect(officers(both, 64_000)).toContainEqual(['P1', 'again', 24_000]);
    const order: GameEvent = { ...numbered(0), type: 'ordered', army: 1, by: 'P1', value: null };
    expect(officers([order]).map(([seat]) => seat)).toEqual(['P2', 'P3']);
  });

  test('an officer who never wrote is idle, and one due to retry isn’t while their letter is under way', () => {
    const idle = (events: readonly GameEvent[], now = ROOM_IDLE_MS + 5000) =>
      summary(events, now).idle.map(({ seat, todo }) => [seat, todo]);
    const others = [
      ['P2', 'first'],
      ['P3', 'first'],
    ];
    expect(idle([prepare(5000, 1), departs(5000, 1, 10 * ROOM_IDLE_MS)])).toEqual(others);
    expect(idle([prepare(5000, 1), arrives(5000, 1)])).toEqual([...others, ['A2', 'letter']]);
    const walking = [prepare(0, 1), prepare(0, 2, 'P2'), departs(0, 1, 10 * ROOM_IDLE_MS), departs(0, 2, null)];
    expect(idle(walking, 5 * ROOM_IDLE_MS)).toEqual([
      ['P2', 'again'],
      ['P3', 'first'],
    ]);
  });

  test('bots and offline players are never idle, and an idle player stays idle while the game is paused', () => {
    const shape = { people: { P1: { bot: true }, P2: { here: false }, P3: {} } };
    expect(summary([], ROOM_IDLE_MS, shape).idle.map(({ seat }) => seat)).toEqual(['P3']);
    expect(summary([], ROOM_IDLE_MS, { ...shape, running: false }).idle).toMatchObject([{ seat: 'P3' }]);
  });

  test('are away when they are offline and no bot has taken their seat', () => {
    const told = roomSummaryOf(
      hostedRoom('ROOM01', {
        phase: 'lobby',
        people: { P1: { here: false }, P2: { here: false, bot: true }, P3: {}, A1: { member: null, here: false } },
      }),
      null,
      newSummaryFold(),
      0,
    );
    expect([told.phase, told.away]).toEqual(['lobby', ['P1']]);
  });
});
