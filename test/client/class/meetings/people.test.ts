import { describe, expect, test } from 'vitest';
import {
  sortedHelpQueue,
  studentStatuses,
  type PersonInRoom,
  type RoomSnapshot,
} from '#client/class/meetings/rooms/people.ts';
import {
  updateSummary,
  newSummaryFold,
  MOVE_OVERDUE_MS,
  roomSummaryOf,
} from '#client/class/meetings/rooms/room-summary.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { LessonScript } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { StudentOfClass } from '#shared/wire/class-view.ts';
import type { SeatView } from '#shared/wire/room-view.ts';
import { hostedRoom } from '../../support/board.ts';
import { ROOM_IDLE_MS } from '#client/class/base/protocol-parts.ts';
import { paxos } from '../../support/class-protocols.ts';

const LATE = ROOM_IDLE_MS + 5000;

/** On each seat a student who is called like it. */
const STUDENTS = seatsOf(3).map((seat): StudentOfClass => ({
  student: seat,
  name: seat,
  place: { room: 'ROOM01', seat, role: 'player' },
  is: 'here',
  awayFor: 0,
  listed: true,
}));

let seq = 0;
const numbered = (at: number) => ({ seq: (seq += 1), at });
const sent = (at: number, id: string, from: 'P1' | 'P2', to: 'A1' | 'A2', n: number): GameEvent => ({
  ...numbered(at),
  type: 'sent',
  letter: { id, from, to, kind: 'prepare', n },
});
const arrives = (at: number, letter: string): GameEvent => ({ ...numbered(at), type: 'delivered', letter, copy: 1 });
const promises = (at: number, by: 'A1' | 'A2', re: string, to: 'P1' | 'P2', n: number): GameEvent => ({
  ...numbered(at),
  type: 'answered',
  by,
  re,
  notebook: { promised: n, accepted: null },
  reply: { id: `${re}r`, from: by, to, kind: 'promise', n, accepted: null, re },
});

const walks = (letter: string): GameEvent => ({
  ...numbered(0),
  type: 'departed',
  letter,
  copy: 1,
  due: 100 * ROOM_IDLE_MS,
  fate: 'arrive',
  until: null,
});

interface Game {
  readonly now?: number;
  readonly stage?: LessonScript;
  readonly phase?: 'playing' | 'over';
  readonly seats?: Readonly<Record<Seat, Partial<SeatView>>>;
  /** Seconds. */
  readonly away?: number;
}

function roomWith(
  events: readonly GameEvent[],
  { now = LATE, stage, phase, seats, away = 0 }: Game = {},
): RoomSnapshot {
  const watched = newWatchedGame(paxos, { armies: 3, acceptRule: 'textbook', tent: 'separate' });
  for (const event of events) watchEvent(watched, event);
  const trace = newSummaryFold(stage === undefined ? {} : { stage });
  updateSummary(paxos, trace, watched);
  const people = Object.fromEntries(seatsOf(3).map((seat) => [seat, seats?.[seat] ?? {}]));
  const view = hostedRoom('ROOM01', { people, ...(phase === undefined ? {} : { phase }) });
  const summary = roomSummaryOf(view, watched, trace, now);
  return {
    protocol: paxos,
    number: 4,
    code: 'ROOM01',
    summary,
    now,
    model: { view },
    away: view.seats.filter(({ here }) => !here).map(({ seat }) => ({ student: seat, seconds: away })),
  };
}

const people = (events: readonly GameEvent[], game?: Game) =>
  studentStatuses({ students: STUDENTS }, [roomWith(events, game)]);
const at = (seat: Seat, all: readonly PersonInRoom[]) => all.find((one) => one.seat === seat);
const troubles = (all: readonly PersonInRoom[]) =>
  sortedHelpQueue(all).map(({ seat, trouble }) => [
    seat,
    trouble.kind === 'task' ? trouble.todo : trouble.kind,
    trouble.ms,
  ]);

/** Officer 1 has asked two generals, and both have promised. */
const PROMISED = [
  sent(0, 'a', 'P1', 'A1', 1),
  sent(0, 'b', 'P1', 'A2', 1),
  arrives(1000, 'a'),
  arrives(1000, 'b'),
  promises(2000, 'A1', 'a', 'P1', 1),
  promises(2000, 'A2', 'b', 'P1', 1),
  arrives(3000, 'ar'),
  arrives(4000, 'br'),
];
const RESTING: LessonScript = { P2: { then: 'rest' }, P3: { then: 'rest' } };

describe('a student needs help', () => {
  test('when a letter has waited too long for their answer', () => {
    const all = people([sent(0, 'a', 'P1', 'A1', 1), arrives(3000, 'a')], { stage: RESTING });
    expect(troubles(all)).toEqual([['A1', 'letter', LATE - 3000]]);
    expect(at('A1', all)?.doing).toBe('reads');
  });

  test('as an officer who has sent nothing, even while another officer’s letters are under way', () => {
    const all = people([sent(0, 'a', 'P1', 'A1', 1), walks('a')], { now: 4 * ROOM_IDLE_MS });
    expect(troubles(all)).toEqual([
      ['P2', 'first', 4 * ROOM_IDLE_MS],
      ['P3', 'first', 4 * ROOM_IDLE_MS],
    ]);
    expect(at('P2', all)?.doing).toBe('writes');
  });

  test('as an officer with a majority of promises and no proposal, timed from the last promise', () => {
    expect(troubles(people(PROMISED, { stage: RESTING }))).toEqual([['P1', 'accept', LATE - 4000]]);
    expect(troubles(people(PROMISED, { stage: RESTING, now: 4000 + MOVE_OVERDUE_MS - 1 }))).toEqual([]);
  });

  test('who has been offline for longer than a reload takes, whether or not others wait for the seat', () => {
    const gone = { stage: RESTING, seats: { P1: { here: false }, A3: { here: false } } };
    expect(troubles(people(PROMISED, { ...gone, away: 14 }))).toEqual([]);
    expect(sortedHelpQueue(people(PROMISED, { ...gone, away: 15 })).map(({ trouble }) => trouble)).toMatchObject([
      { kind: 'away', seat: 'awaited', ms: 15_000 },
      { kind: 'away', seat: 'empty' },
    ]);
  });

  test('as an idle officer, even if their general has given the order', () => {
    const ordered = (by: Seat): GameEvent => ({ ...numbered(5000), type: 'ordered', army: 1, by, value: '06:00' });
    const idle = (events: readonly GameEvent[]) => troubles(people(events, { stage: RESTING })).map(([, todo]) => todo);
    expect(idle([ordered('A1')])).toEqual(['first']);
    expect(idle([...PROMISED, ordered('A1')])).toEqual(['accept']);
    expect(idle([ordered('P1')])).toEqual([]);
  });

  test('no sooner than 40 seconds after taking over from a bot', () => {
    const seated: GameEvent = { ...numbered(LATE), type: 'seated', seat: 'A1', player: 'm9', bot: false };
    const events = [sent(0, 'a', 'P1', 'A1', 1), arrives(0, 'a'), seated];
    const after = (ms: number) => troubles(people(events, { stage: RESTING, now: LATE + ms }));
    expect([after(MOVE_OVERDUE_MS - 1), after(MOVE_OVERDUE_MS)]).toEqual([[], [['A1', 'letter', MOVE_OVERDUE_MS]]]);
  });

  test('when the same rule keeps stopping their moves, but only in the current game', () => {
    const on = (session: string) => ({ session, rule: 'O4', since: 5000 }) as const;
    const room = roomWith(PROMISED, { stage: RESTING, now: 20_000 });
    const trouble = (session: string) =>
      studentStatuses({ students: STUDENTS.map((one) => ({ ...one, stuck: on(session) })) }, [room])[0]?.trouble;
    expect(trouble(room.summary?.session ?? '')).toMatchObject({ kind: 'errs', rule: 'O4', ms: 15_000 });
    expect(trouble('another game')).toBeNull();
  });

  test('who outbids another officer again and again', () => {
    const duel = [1, 2, 4, 5].map((n, i) => sent(50_000 + i, `n${n}`, i % 2 === 0 ? 'P1' : 'P2', 'A1', n));
    const all = people(duel, { now: 60_000, stage: { P3: { then: 'rest' } } });
    expect(sortedHelpQueue(all).map(({ seat, trouble }) => [seat, trouble])).toMatchObject([
      ['P2', { kind: 'outbids', over: 'P1', ms: 10_000 }],
    ]);
  });

  test('and keeps their place in the list despite small differences in timing', () => {
    const stuck = (student: string, ms: number) => {
      const [one] = people([]);
      if (one === undefined) throw new Error('nobody');
      return { ...one, student, trouble: { kind: 'task', todo: 'letter', key: student, ms } } as const;
    };
    const names = (all: readonly PersonInRoom[], before?: readonly string[]) =>
      sortedHelpQueue(all, before).map(({ student }) => student);
    expect(names([stuck('a', 70_000), stuck('b', 70_001)])).toEqual(['b', 'a']);
    expect(names([stuck('a', 71_000), stuck('b', 70_999), stuck('c', 90_000), stuck('d', 60_000)], ['b', 'a'])).toEqual(
      ['c', 'b', 'a', 'd'],
    );
  });

  test('and is listed before those who have been stuck for less time', () => {
    const events = [sent(0, 'a', 'P1', 'A2', 1), arrives(1000, 'a'), sent(0, 'b', 'P1', 'A1', 1), arrives(3000, 'b')];
    expect(sortedHelpQueue(people(events, { stage: RESTING })).map((one) => one.seat)).toEqual(['A2', 'A1']);
  });
});

describe('a student doesn’t need help', () => {
  test('while their letters are under way, or wait for somebody else’s answer', () => {
    const after = (now: number) =>
      at('P1', people([sent(0, 'a', 'P1', 'A1', 1), arrives(0, 'a')], { stage: RESTING, now }));
    expect(after(50_000)).toMatchObject({ doing: 'waits', trouble: null });
    // By now it may try again, and need not.
    expect(after(5 * ROOM_IDLE_MS)).toMatchObject({ doing: 'waits', trouble: null });
  });

  test('before their part in the lesson begins, or after it ends', () => {
    const when = { type: 'delivered', letter: { from: 'P1', to: 'A1' } } as const;
    const stage: LessonScript = { ...RESTING, P2: { cues: [{ when, do: { type: 'prepare', to: ['A1'], n: 2 } }] } };
    const asked = [sent(0, 'a', 'P1', 'A1', 1)];
    expect(at('P2', people(asked, { stage }))).toMatchObject({ doing: 'waits', trouble: null });
    const due = people([...asked, arrives(2000, 'a')], { stage });
    expect(at('P2', due)?.trouble).toMatchObject({ todo: 'first', ms: LATE - 2000 });
    const done = people([...asked, arrives(2000, 'a'), sent(3000, 'b', 'P2', 'A1', 2)], {
      stage: { ...stage, P2: { ...stage.P2, then: 'rest' } },
      now: 10 * LATE,
    });
    expect(at('P2', done)).toMatchObject({ doing: 'waits', trouble: null });
  });

  test('once the game is over', () => {
    const all = people([sent(0, 'a', 'P1', 'A1', 1), arrives(0, 'a')], { phase: 'over' });
    expect(new Set(all.map(({ doing, trouble }) => `${doing} ${trouble?.kind ?? ''}`))).toEqual(new Set(['null ']));
  });
});

test('a student without a seat has no room or activity, and one replaced by a bot is shown as “bot”', () => {
  const [first, second] = STUDENTS;
  if (!first || !second) throw new Error('nobody');
  const gone = { ...first, place: null, is: 'gone' } as const;
  const students = [{ ...first, place: null }, second, gone];
  const room = roomWith([], { seats: { P2: { bot: true } } });
  expect(studentStatuses({ students }, [room]).map(({ doing, room: at }) => [doing, at?.number])).toEqual([
    [null, undefined],
    ['bot', 4],
    [null, undefined],
  ]);
});

test('a broken rule is attributed to the seat that broke it', () => {
  const accept: GameEvent = {
    ...numbered(0),
    type: 'sent',
    letter: { id: 'x', from: 'P1', to: 'A1', kind: 'accept', n: 1, value: '06:00' },
  };
  expect(people([accept]).map(({ broken }) => broken)).toEqual([['O1'], [], [], [], [], []]);
});

describe('a general who promised a lower number', () => {
  const asks = (id: string, n: number) => [sent(0, id, n % 3 === 1 ? 'P1' : 'P2', 'A1', n), arrives(0, id)];
  const refuses = (re: string, n: number, promised: number) => ({
    ...numbered(0),
    type: 'answered',
    by: 'A1',
    re,
    notebook: { promised, accepted: null },
    reply: { id: `${re}r`, from: 'A1', to: 'P1', kind: 'reject', n, promised, re },
  });
  function game() {
    seq = 0;
    return {
      first: [...asks('a', 5), promises(0, 'A1', 'a', 'P2', 5)],
      mistake: [...asks('b', 1), promises(0, 'A1', 'b', 'P1', 1)],
      yes: [...asks('c', 8), promises(0, 'A1', 'c', 'P2', 8), ...asks('d', 11), promises(0, 'A1', 'd', 'P2', 11)],
      no: [...asks('e', 4), refuses('e', 4, 11)],
    };
  }
  function statusAfter(events, fields = {}) {
    const students = STUDENTS.map((one) => (one.student === 'A1' ? { ...one, ...fields } : one));
    return at('A1', studentStatuses({ students }, [roomWith(events, { now: 3000 })]));
  }

  test('stays listed while they only say yes, and leaves once they rightly refuse', () => {
    const { first, mistake, yes, no } = game();
    expect(statusAfter([...first, ...mistake, ...yes]).mistake).toMatchObject({ rule: 'G1', isEarlier: false });
    expect(statusAfter([...first, ...mistake, ...yes, ...no]).mistake).toBeNull();
  });

  test('in an earlier battle leaves the list in the same way', () => {
    const { first, yes, no } = game();
    const earlier = { mistake: { rule: 'G1', concept: 'promising', side: 'yes' } };
    expect(statusAfter([...first, ...yes], earlier).mistake).toMatchObject({ rule: 'G1', isEarlier: true });
    expect(statusAfter([...first, ...yes, ...no], earlier).mistake).toBeNull();
  });

  test('leaves once somebody has dealt with them, unless that was before the mistake', () => {
    const { first, mistake } = game();
    const dealtAfter = (count) => ({ dealtWith: { game: { session: 'g-ROOM01', seq: count } } });
    expect(statusAfter([...first, ...mistake], dealtAfter(6)).mistake).toBeNull();
    expect(statusAfter([...first, ...mistake], dealtAfter(3)).mistake).not.toBeNull();
  });

  test('shows how the move after a hint went', () => {
    const { first, mistake, yes } = game();
    const sinceHint = (events, hintedAfter, rest) => statusAfter(events, { hintedAfter, ...rest }).sinceHint;
    expect(sinceHint(first, 3)).toBe('no-move');
    expect(sinceHint(first, 3, { warnedSinceHint: true })).toBe('warned');
    expect(sinceHint([...first, ...mistake, ...yes], 3)).toBe('wrong');
    expect(sinceHint([...first, ...mistake, ...yes], 6)).toBe('right');
  });
});

test('raised hands lead the list in the order of their raising, and an earlier mistake that did harm leads the others', () => {
  const mistake = { rule: 'G1', concept: 'promising', side: 'yes' };
  const fields = [{ mistake }, { hand: 2000 }, { mistake: { ...mistake, harmful: true } }, { hand: 1000 }];
  const students = fields.map((own, i) => ({ student: `s${i}`, is: 'here', place: null, ...own }));
  expect(sortedHelpQueue(studentStatuses({ students }, [])).map(({ student }) => student)).toEqual([
    's3',
    's1',
    's2',
    's0',
  ]);
});
