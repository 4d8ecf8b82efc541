import { describe, expect, test } from 'vitest';
import type { ClassCommand, ClassEvent, ClassState, ClassDecision } from '#shared/class/whole/types.ts';
import type { ClassRefusal, DecisionContext } from '#shared/class/base/decision.ts';
import { MAX_LESSONS } from '#shared/class/meetings/lessons-part.ts';
import type { SeatPlace } from '#shared/class/base/people.ts';
import { newRoomsFor } from '../../../support/class-decisions.ts';
import type { PollGuess, GroundTruth } from '#shared/class/meetings/polls/polls.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { decideClass, decideClassInternal, decideStudent, NO_CLASS } from '#shared/class/whole/class.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

const OPENED: ClassEvent = { type: 'opened', code: 'CLASS1', link: 'l', passphrase: 'p', settings: CLASS_DEFAULTS };
const arrived = (...numbers: number[]): readonly ClassEvent[] =>
  numbers.map((n) => ({ type: 'arrived', student: `s${n}`, token: `t${n}` }));
const roomed = (room: string): ClassEvent => ({ type: 'roomed', room });
const placed = (student: string, place: SeatPlace | null): ClassEvent => ({ type: 'placed', student, place });
const at = (room: string, seat: Seat): SeatPlace => ({ room, seat, role: 'player' });
const beside = (room: string, seat: Seat): SeatPlace => ({ room, seat, role: 'partner' });
const watching = (room: string): SeatPlace => ({ room, seat: null, role: 'watcher' });
const GUESS: PollGuess = { chosen: true, value: '06:00', open: false, known: ['P1'] };

const given = (...events: readonly ClassEvent[]): ClassState => [OPENED, ...events].reduce(withEvent, NO_CLASS);
const TWO = [...arrived(1, 2, 3), roomed('R1'), placed('s1', at('R1', 'P1')), placed('s2', at('R1', 'A1'))];
const TRUTH: GroundTruth = { chosen: [], open: true, known: [], deduced: {} };
const FROZEN: ClassEvent = { type: 'frozen', ask: 1, rooms: ['R1'], truths: { R1: TRUTH } };
const around = (fresh: readonly string[] = [], ...running: readonly string[]): DecisionContext => ({
  fresh,
  playing: new Set(running),
  now: 5000,
});

const events = (decision: ClassDecision): readonly ClassEvent[] =>
  decision.ok ? decision.events : expect.fail(decision.code);
const refused = (decision: ClassDecision, code: ClassRefusal): void => {
  expect(decision).toEqual({ ok: false, code });
};
const ruled = (state: ClassState, command: ClassCommand, fresh?: readonly string[]): readonly ClassEvent[] =>
  events(decideClass(PROTOCOLS, state, command, around(fresh)));

describe('joining a class', () => {
  test('each student gets the next pseudonym, also after somebody has left', () => {
    const state = given(...arrived(1, 2), { type: 'left', student: 's2' });
    expect(events(decideClassInternal(PROTOCOLS, state, { type: 'arrive', token: 't' }))).toEqual([
      { type: 'arrived', student: 's3', token: 't' },
    ]);
  });

  test('a token that an earlier release replaced keeps its student’s identity and seat', () => {
    const after = given(...TWO, { type: 'rekeyed', student: 's1', token: 'new' });
    expect(after.present.get('s1')).toEqual({ token: 'new', place: at('R1', 'P1') });
  });
});

describe('the seat command', () => {
  test('opens as many rooms as are needed, and puts everyone who waits in one', () => {
    const state = given(...arrived(1, 2, 3, 4, 5, 6, 7));
    const command: ClassCommand = { type: 'seat', all: false };
    expect(newRoomsFor(PROTOCOLS, state, command, around())).toBe(2);
    const after = ruled(state, command, ['R1', 'R2']).reduce(withEvent, state);
    expect(after.rooms).toEqual(['R1', 'R2']);
    expect([...after.present.values()].map(({ place }) => place?.room)).toEqual([
      'R1',
      'R2',
      'R1',
      'R2',
      'R1',
      'R2',
      'R1',
    ]);
  });

  test('puts late arrivals on the seats that are free before it opens rooms', () => {
    const state = given(...TWO);
    expect(newRoomsFor(PROTOCOLS, state, { type: 'seat', all: false }, around())).toBe(0);
    expect(ruled(state, { type: 'seat', all: false })).toEqual([placed('s3', at('R1', 'P2'))]);
  });

  test('with the option all, reseats every student in new rooms', () => {
    const after = ruled(given(...TWO), { type: 'seat', all: true }, ['R2']).reduce(withEvent, given(...TWO));
    expect(after.rooms).toEqual(['R2']);
    expect([...after.present.values()].map(({ place }) => place?.seat)).toEqual(['P1', 'P2', 'P3']);
  });

  test('is refused when nobody is waiting', () => {
    refused(decideClass(PROTOCOLS, given(), { type: 'seat', all: false }, around()), 'nobody-waits');
  });
});

describe('moving students', () => {
  const move = (student: string, place: SeatPlace | null): ClassCommand => ({ type: 'move', student, place });

  test('can put a student on a free seat, beside a player, among the watchers or in the waiting room', () => {
    for (const place of [at('R1', 'A3'), beside('R1', 'P1'), watching('R1'), null]) {
      expect(ruled(given(...TWO), move('s3', place))).toMatchObject([placed('s3', place)]);
    }
  });

  test('a partner takes over the seat when its player is moved, is removed or leaves', () => {
    const pair = [...TWO, placed('s3', beside('R1', 'P1'))];
    expect(ruled(given(...pair), move('s1', null))).toEqual([
      placed('s3', at('R1', 'P1')),
      { ...placed('s1', null), byHand: true },
    ]);
    expect(ruled(given(...pair), { type: 'remove', student: 's1' })).toEqual([
      placed('s3', at('R1', 'P1')),
      { type: 'deleted', who: ['s1'] },
    ]);
    expect(events(decideStudent(PROTOCOLS, given(...pair), { type: 'leave' }, 's1'))).toHaveLength(2);
  });

  test.each([
    ['unknown-student', 's9', at('R1', 'A3')],
    ['not-in-class', 's3', at('R9', 'A3')],
    ['place-taken', 's3', at('R1', 'A1')],
    ['nobody-to-pair', 's3', beside('R1', 'A3')],
    ['no-such-seat', 's3', at('R1', 'A4')],
    ['no-such-seat', 's3', { room: 'R1', seat: null, role: 'player' }],
    ['no-such-seat', 's3', { room: 'R1', seat: 'A3', role: 'watcher' }],
  ] as const)('an invalid move of a student is refused with %s', (code, student, place) => {
    refused(decideClass(PROTOCOLS, given(...TWO), move(student, place), around()), code);
  });

  test('swap exchanges two students’ places, even if one has no seat', () => {
    expect(ruled(given(...TWO), { type: 'swap', students: ['s1', 's3'] })).toEqual([
      { ...placed('s1', null), byHand: true },
      { ...placed('s3', at('R1', 'P1')), byHand: true },
    ]);
    refused(
      decideClass(PROTOCOLS, given(...TWO), { type: 'swap', students: ['s1', 's9'] }, around()),
      'unknown-student',
    );
  });

  test('close returns the room’s students to the waiting room', () => {
    const after = ruled(given(...TWO), { type: 'close', room: 'R1' }).reduce(withEvent, given(...TWO));
    expect(after.rooms).toEqual([]);
    expect([...after.present.values()].map(({ place }) => place)).toEqual([null, null, null]);
    refused(decideClass(PROTOCOLS, given(...TWO), { type: 'close', room: 'R2' }, around()), 'not-in-class');
  });
});

describe('rounds', () => {
  test('the next game after a played one is a new round, and rotates the seats if it is a single game', () => {
    const steps = ['arrive', 'play', 'missions'].map((kind) => ({ kind, minutes: null }));
    const state = given(
      { type: 'planned', steps },
      ...TWO,
      { type: 'left', student: 's3' },
      { type: 'played', room: 'R1', session: 'g' },
    );
    const changesOn = (to: number) =>
      ruled(state, { type: 'go', from: 0, to }).filter(({ type }) => type === 'round' || type === 'placed');
    expect(changesOn(1)).toEqual([
      { type: 'round', round: 2 },
      placed('s1', at('R1', 'A1')),
      placed('s2', at('R1', 'P2')),
    ]);
    expect(changesOn(2)).toEqual([{ type: 'round', round: 2 }]);
  });

  test('a game from an older log has no start time', () => {
    const state = given(...TWO, { type: 'played', room: 'R1', session: 'g' });
    expect(state.games).toEqual([
      { round: 1, room: 'R1', roomNumber: 1, gameNumber: 1, session: 'g', at: null, lesson: null, gone: false },
    ]);
  });

  test('the retention period for games can be set and reset', () => {
    const state = given({ type: 'kept', days: 90 });
    expect(state.keepDays).toBe(90);
    expect(ruled(state, { type: 'keep', days: 90 })).toEqual([]);
    expect(ruled(state, { type: 'keep', days: null }).reduce(withEvent, state).keepDays).toBeNull();
  });

  test('omits deleted games, and lists expired ones as gone', () => {
    const state = given(
      ...TWO,
      ...['a', 'b'].map((session): ClassEvent => ({ type: 'played', room: 'R1', session, at: 5 })),
    );
    const erase = (session: string, due: boolean) => (before: ClassState) =>
      events(decideClassInternal(PROTOCOLS, before, { type: 'erase', session, due }));
    const after = [...erase('a', true)(state), ...erase('b', false)(state)].reduce(withEvent, state);
    expect(after.games).toEqual([
      { round: 1, room: 'R1', roomNumber: 1, gameNumber: 1, session: 'a', at: 5, lesson: null, gone: true },
    ]);
    expect(erase('a', true)(after)).toEqual([]);
    expect(erase('a', false)(after)).toEqual([]);
    expect(erase('b', false)(after)).toEqual([]);
  });

  test('a room’s members are mapped to students once, and stay so after they leave and the room closes', () => {
    const enrol = (state: ClassState, members: Readonly<Record<string, string>>) =>
      events(decideClassInternal(PROTOCOLS, state, { type: 'enrol', room: 'R1', members }));
    const state = enrol(given(...TWO), { m2: 's1', m3: 's2' }).reduce(withEvent, given(...TWO));
    expect(enrol(state, { m2: 's1' })).toEqual([]);
    expect(enrol(state, { m2: 's1', m4: 's3' })).toEqual([{ type: 'enrolled', room: 'R1', members: { m4: 's3' } }]);
    const after = [{ type: 'left', student: 's1' } as const, { type: 'unroomed', room: 'R1' } as const].reduce(
      withEvent,
      state,
    );
    expect([...(after.members.get('R1') ?? [])]).toEqual([
      ['m2', 's1'],
      ['m3', 's2'],
    ]);
  });

  test('a game is recorded under the current round', () => {
    const state = given(...TWO, { type: 'round', round: 1 }, { type: 'round', round: 2 });
    const after = events(
      decideClassInternal(PROTOCOLS, state, { type: 'play', room: 'R1', session: 'g', at: 5 }),
    ).reduce(withEvent, state);
    expect(after.games).toEqual([
      { round: 2, room: 'R1', roomNumber: 1, gameNumber: 1, session: 'g', at: 5, lesson: null, gone: false },
    ]);
    refused(decideClassInternal(PROTOCOLS, state, { type: 'play', room: 'R7', session: 'g', at: 5 }), 'not-in-class');
  });
});

describe('a stored poll', () => {
  test('keeps the grades that were logged for a student’s last guess', () => {
    const grades = { chosen: 'missed', value: 'lucky', open: null, known: 'right' } as const;
    const guessed = { type: 'guessed', ask: 1, student: 's1', guess: GUESS, grades } as const;
    const state = given(...TWO, FROZEN, { ...guessed, grades: { ...grades, chosen: 'right' } }, guessed);
    expect(state.polls[0]?.guesses.get('s1')).toEqual({ grades });
  });

  test('remembers each student’s room and seat, even after they move or leave', () => {
    const state = given(...TWO, roomed('R2'), FROZEN, { type: 'guessed', ask: 1, student: 's1', guess: GUESS });
    const moved = [placed('s1', at('R2', 'A1')), { type: 'left', student: 's2' } as const].reduce(withEvent, state);
    expect(moved.polls[0]?.asked).toEqual(
      new Map([
        ['s1', at('R1', 'P1')],
        ['s2', at('R1', 'A1')],
      ]),
    );
  });

  test('is on until the event that ends it', () => {
    const shown = given(...TWO, FROZEN, { type: 'closed', ask: 1 }, { type: 'shown', ask: 1 });
    expect([shown, withEvent(shown, { type: 'thawed', ask: 1 })].map(({ polls }) => polls[0]?.on)).toEqual([
      true,
      false,
    ]);
  });
});

test('a command from an unknown student is refused', () => {
  refused(decideStudent(PROTOCOLS, given(...TWO), { type: 'leave' }, 's9'), 'unknown-student');
});

test('commands that would unseat a player are refused during a game', () => {
  const commands: readonly ClassCommand[] = [
    { type: 'settle', settings: CLASS_DEFAULTS },
    { type: 'seat', all: true },
    { type: 'close', room: 'R1' },
  ];
  for (const command of commands) refused(decideClass(PROTOCOLS, given(...TWO), command, around([], 'R1')), 'game-on');
});

test('only one student can command a room’s red army, and they cannot have a seat too', () => {
  const red = (role: SeatPlace['role'], seat: Seat | null = null): SeatPlace => ({ room: 'R1', seat, role });
  const state = given(...TWO, placed('s3', red('red')));
  refused(decideClass(PROTOCOLS, state, { type: 'move', student: 's1', place: red('red') }, around()), 'place-taken');
  refused(
    decideClass(PROTOCOLS, state, { type: 'move', student: 's1', place: red('red', 'P1') }, around()),
    'no-such-seat',
  );
  expect(ruled(state, { type: 'move', student: 's3', place: red('red') })).toMatchObject([placed('s3', red('red'))]);
});

test('reducing the number of armies unseats the students of the removed armies', () => {
  const room = { ...CLASS_DEFAULTS.room, armies: 2 };
  const state = given(...TWO, placed('s3', at('R1', 'A3')), { type: 'settled', settings: { ...CLASS_DEFAULTS, room } });
  expect([...state.present.values()].map(({ place }) => place?.seat ?? null)).toEqual(['P1', 'A1', null]);
});

test('settings, locking and a new link are logged as events, and a no-op is not', () => {
  const settings = { ...CLASS_DEFAULTS, leftovers: 'pairs' } as const;
  expect(ruled(given(), { type: 'settle', settings })).toEqual([{ type: 'settled', settings }]);
  expect(ruled(given(), { type: 'lock', on: false })).toEqual([]);
  const after = [
    ...ruled(given(), { type: 'lock', on: true }),
    ...events(decideClassInternal(PROTOCOLS, given(), { type: 'relink', link: 'new' })),
  ].reduce(withEvent, given());
  expect(after).toMatchObject({ locked: true, ownerTokenHash: 'new' });
  refused(decideClass(PROTOCOLS, after, { type: 'remove', student: 's1' }, around()), 'unknown-student');
});

describe('lessons of the class', () => {
  const lesson = oneOfficer;
  const keep = (id: string): ClassCommand => ({ type: 'keep-lesson', lesson: { ...lesson, id } });
  const ruling = (...commands: readonly ClassCommand[]): ClassState =>
    commands.reduce((state, command) => ruled(state, command).reduce(withEvent, state), given());

  test('a lesson replaces one with the same id, and can be deleted', () => {
    const state = ruling(keep('a'), keep('b'), keep('a'));
    expect([...state.lessons.keys()]).toEqual(['a', 'b']);
    const drop: ClassCommand = { type: 'drop-lesson', lesson: 'a' };
    expect([...ruling(keep('a'), keep('b'), drop, drop).lessons.keys()]).toEqual(['b']);
  });

  test('a new lesson over the limit is refused, but an existing one can be replaced', () => {
    const state = ruling(...Array.from({ length: MAX_LESSONS }, (_, i) => keep(`l${i}`)));
    refused(decideClass(PROTOCOLS, state, keep('one-more'), around()), 'too-many-lessons');
    expect(decideClass(PROTOCOLS, state, keep('l3'), around()).ok).toBe(true);
  });

  test('a game remembers which lesson it was played for', () => {
    const state = given(roomed('R1'), { type: 'played', room: 'R1', session: 'x', lesson: 'a' });
    expect(state.games).toMatchObject([{ session: 'x', lesson: 'a' }]);
  });
});
