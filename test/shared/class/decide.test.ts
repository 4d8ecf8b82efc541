import { describe, expect, test } from 'vitest';
import type { ClassCommand, ClassEvent, ClassState } from '../../../shared/class/model/class.ts';
import type { ClassRefusal, DecisionContext, ClassDecision } from '../../../shared/class/model/decision.ts';
import { MOST_LESSONS } from '../../../shared/class/model/homework.ts';
import type { SeatPlace } from '../../../shared/class/model/people.ts';
import {
  decideAnyClass,
  decideAnyStudent,
  newRoomsFor,
  decideAnyClassInternal,
} from '../../support/class-decisions.ts';
import type { PollGuess, GroundTruth } from '../../../shared/class/model/polls.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../support/class-state.ts';
import { NO_CLASS } from '../../../shared/class/class.ts';
import { oneOfficer } from '../../../shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { Seat } from '../../../shared/engine/game/seats.ts';
import { revealClosedPoll } from '../../../shared/compat/poll/poll.ts';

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
  truths: Object.fromEntries(running.map((room) => [room, () => TRUTH])),
  moments: Object.fromEntries(running.map((room) => [room, { session: `game of ${room}`, seq: 7 }])),
  now: 5000,
});

const events = (decision: ClassDecision): readonly ClassEvent[] =>
  decision.ok ? decision.events : expect.fail(decision.code);
const refused = (decision: ClassDecision, code: ClassRefusal): void => {
  expect(decision).toEqual({ ok: false, code });
};
const ruled = (state: ClassState, command: ClassCommand, fresh?: readonly string[]): readonly ClassEvent[] =>
  events(decideAnyClass(PROTOCOLS, state, command, around(fresh)));

describe('joining a class', () => {
  test('each student gets the next pseudonym, also after somebody has left', () => {
    const state = given(...arrived(1, 2), { type: 'left', student: 's2' });
    expect(events(decideAnyClassInternal(PROTOCOLS, state, { type: 'arrive', token: 't' }, 9))).toEqual([
      { type: 'arrived', student: 's3', token: 't' },
    ]);
  });

  test('a locked or full class refuses a newcomer', () => {
    refused(
      decideAnyClassInternal(PROTOCOLS, given({ type: 'locked', on: true }), { type: 'arrive', token: 't' }, 9),
      'class-locked',
    );
    refused(
      decideAnyClassInternal(PROTOCOLS, given(...arrived(1, 2)), { type: 'arrive', token: 't' }, 2),
      'class-full',
    );
  });

  test('replacing a student’s token keeps their identity and seat, also in a locked class', () => {
    const state = given(...TWO, { type: 'locked', on: true });
    const rekeyed = events(decideAnyClassInternal(PROTOCOLS, state, { type: 'rekey', student: 's1', token: 'new' }, 9));
    expect(rekeyed).toEqual([{ type: 'rekeyed', student: 's1', token: 'new' }]);
    const after = rekeyed.reduce(withEvent, state);
    expect(after.students.get('s1')).toEqual({ token: 'new', place: at('R1', 'P1') });
    expect(events(decideAnyClassInternal(PROTOCOLS, after, { type: 'rekey', student: 's1', token: 'new' }, 9))).toEqual(
      [],
    );
  });

  test('replacing a token is refused if the new one is already in use, or the student is unknown', () => {
    const state = given(...arrived(1, 2));
    refused(decideAnyClassInternal(PROTOCOLS, state, { type: 'rekey', student: 's1', token: 't2' }, 9), 'claim-over');
    refused(decideAnyClassInternal(PROTOCOLS, state, { type: 'rekey', student: 's1', token: 'l' }, 9), 'claim-over');
    refused(
      decideAnyClassInternal(PROTOCOLS, state, { type: 'rekey', student: 's7', token: 'new' }, 9),
      'unknown-student',
    );
  });
});

describe('the seat command', () => {
  test('opens as many rooms as are needed, and puts everyone who waits in one', () => {
    const state = given(...arrived(1, 2, 3, 4, 5, 6, 7));
    const command: ClassCommand = { type: 'seat', all: false };
    expect(newRoomsFor(PROTOCOLS, state, command, around())).toBe(2);
    const after = ruled(state, command, ['R1', 'R2']).reduce(withEvent, state);
    expect(after.rooms).toEqual(['R1', 'R2']);
    expect([...after.students.values()].map(({ place }) => place?.room)).toEqual([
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
    expect([...after.students.values()].map(({ place }) => place?.seat)).toEqual(['P1', 'P2', 'P3']);
  });

  test('is refused when nobody is waiting, and during a pause question', () => {
    refused(decideAnyClass(PROTOCOLS, given(), { type: 'seat', all: false }, around()), 'nobody-waits');
    refused(decideAnyClass(PROTOCOLS, given(...TWO, FROZEN), { type: 'seat', all: false }, around()), 'frozen');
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
    expect(events(decideAnyStudent(PROTOCOLS, given(...pair), { type: 'leave' }, 's1'))).toHaveLength(2);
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
    refused(decideAnyClass(PROTOCOLS, given(...TWO), move(student, place), around()), code);
  });

  test('swap exchanges two students’ places, even if one has no seat', () => {
    expect(ruled(given(...TWO), { type: 'swap', students: ['s1', 's3'] })).toEqual([
      { ...placed('s1', null), byHand: true },
      { ...placed('s3', at('R1', 'P1')), byHand: true },
    ]);
    refused(
      decideAnyClass(PROTOCOLS, given(...TWO), { type: 'swap', students: ['s1', 's9'] }, around()),
      'unknown-student',
    );
  });

  test('close returns the room’s students to the waiting room', () => {
    const after = ruled(given(...TWO), { type: 'close', room: 'R1' }).reduce(withEvent, given(...TWO));
    expect(after.rooms).toEqual([]);
    expect([...after.students.values()].map(({ place }) => place)).toEqual([null, null, null]);
    refused(decideAnyClass(PROTOCOLS, given(...TWO), { type: 'close', room: 'R2' }, around()), 'not-in-class');
  });
});

describe('rounds', () => {
  test('a new round rotates the seats on request, and gives the officers’ seats to people before bots', () => {
    expect(ruled(given(...TWO), { type: 'next-round', rotate: true })).toEqual([
      { type: 'round', round: 2 },
      placed('s1', at('R1', 'P2')),
      placed('s2', at('R1', 'P3')),
    ]);
    expect(ruled(given(...TWO), { type: 'next-round', rotate: false })).toEqual([{ type: 'round', round: 2 }]);
  });

  test('a game from an older log has no start time', () => {
    const state = given(...TWO, { type: 'played', room: 'R1', session: 'g' });
    expect(state.played).toEqual([
      { round: 1, room: 'R1', roomNumber: 1, session: 'g', at: null, lesson: null, gone: false },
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
      events(decideAnyClassInternal(PROTOCOLS, before, { type: 'erase', session, due }, 9));
    const after = [...erase('a', true)(state), ...erase('b', false)(state)].reduce(withEvent, state);
    expect(after.played).toEqual([
      { round: 1, room: 'R1', roomNumber: 1, session: 'a', at: 5, lesson: null, gone: true },
    ]);
    expect(erase('a', true)(after)).toEqual([]);
    expect(erase('a', false)(after)).toEqual([]);
    expect(erase('b', false)(after)).toEqual([]);
  });

  test('a room’s members are mapped to students once, and stay so after they leave and the room closes', () => {
    const enrol = (state: ClassState, members: Readonly<Record<string, string>>) =>
      events(decideAnyClassInternal(PROTOCOLS, state, { type: 'enrol', room: 'R1', members }, 9));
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
      decideAnyClassInternal(PROTOCOLS, state, { type: 'play', room: 'R1', session: 'g', at: 5 }, 9),
    ).reduce(withEvent, state);
    expect(after.played).toEqual([
      { round: 2, room: 'R1', roomNumber: 1, session: 'g', at: 5, lesson: null, gone: false },
    ]);
    refused(
      decideAnyClassInternal(PROTOCOLS, state, { type: 'play', room: 'R7', session: 'g', at: 5 }, 9),
      'not-in-class',
    );
  });
});

describe('pausing the games to ask the class a question', () => {
  test('a student can change their guess until the answer is shown, and the last guess counts', () => {
    let state = given(...TWO, FROZEN);
    for (const chosen of [false, true]) {
      const decision = decideAnyStudent(PROTOCOLS, state, { type: 'guess', guess: { ...GUESS, chosen } }, 's1');
      state = events(decision).reduce(withEvent, state);
    }
    expect([...(state.asks[0]?.guesses ?? [])]).toMatchObject([['s1', { guess: GUESS }]]);
    expect(events(decideAnyStudent(PROTOCOLS, state, { type: 'guess', guess: GUESS }, 's1'))).toEqual([]);
    state = ruled(state, { type: 'show' }).reduce(withEvent, state);
    refused(decideAnyStudent(PROTOCOLS, state, { type: 'guess', guess: GUESS }, 's1'), 'not-frozen');
    state = ruled(state, { type: 'thaw' }).reduce(withEvent, state);
    expect(state.asks[0]).toMatchObject({ on: false, shown: true });
    const again = decideAnyClass(PROTOCOLS, state, { type: 'freeze', rooms: ['R1', 'R1'] }, around([], 'R1'));
    expect(events(again)).toMatchObject([{ type: 'frozen', ask: 2, rooms: ['R1'], truths: { R1: TRUTH } }]);
  });

  test('the right answer is shown only once the games that it is about are over', () => {
    const frozen = events(
      decideAnyClass(PROTOCOLS, given(...TWO), { type: 'freeze', rooms: ['R1'] }, around([], 'R1')),
    );
    const asked = frozen.reduce(withEvent, given(...TWO));
    const closed = events(decideAnyClass(PROTOCOLS, asked, { type: 'show' }, around([], 'R1')));
    expect(closed).toEqual([{ type: 'closed', ask: 1 }]);
    const state = closed.reduce(withEvent, asked);
    refused(decideAnyStudent(PROTOCOLS, state, { type: 'guess', guess: GUESS }, 's1'), 'not-frozen');
    expect(events(decideAnyClass(PROTOCOLS, state, { type: 'show' }, around([], 'R1')))).toEqual([]);
    // By itself, once it can be.
    expect(revealClosedPoll(state)).toEqual([{ type: 'shown', ask: 1 }]);
    expect(revealClosedPoll(asked)).toEqual([]);
    expect(events(decideAnyClass(PROTOCOLS, asked, { type: 'show' }, around()))).toEqual([{ type: 'shown', ask: 1 }]);
  });

  test('only rooms with a running game are asked, and the command is refused if there are none', () => {
    const state = given(...TWO, roomed('R2'), roomed('R3'));
    const command: ClassCommand = { type: 'freeze', rooms: ['R1', 'R2', 'R3'] };
    const [frozen] = events(decideAnyClass(PROTOCOLS, state, command, around([], 'R1', 'R3')));
    const moments = { R1: { session: 'game of R1', seq: 7 }, R3: { session: 'game of R3', seq: 7 } };
    expect(frozen).toEqual({ type: 'frozen', ask: 1, rooms: ['R1', 'R3'], truths: { R1: TRUTH, R3: TRUTH }, moments });
    refused(decideAnyClass(PROTOCOLS, state, command, around()), 'nothing-runs');
    refused(decideAnyClass(PROTOCOLS, state, command, { ...around(), playing: new Set(['R1']) }), 'nothing-runs');
  });

  test('the right answers are not computed for a command that does not pause the games', () => {
    const context = { ...around([], 'R1'), truths: { R1: () => expect.fail('computed the ground truth') } };
    expect(decideAnyClass(PROTOCOLS, given(...TWO), { type: 'lock', on: true }, context).ok).toBe(true);
  });

  test('an answer is logged with its grades', () => {
    const guess = { chosen: true, value: '06:00', open: null, known: [] };
    const grades = { chosen: 'wrong', value: 'wrong', open: 'right', known: null };
    expect(events(decideAnyStudent(PROTOCOLS, given(...TWO, FROZEN), { type: 'guess', guess }, 's1'))).toEqual([
      { type: 'guessed', ask: 1, student: 's1', guess, grades },
    ]);
  });

  test('logged grades are read back even if the current rules would give others', () => {
    const grades = { chosen: 'missed', value: 'lucky', open: null, known: 'right' } as const;
    const state = given(...TWO, FROZEN, { type: 'guessed', ask: 1, student: 's1', guess: GUESS, grades });
    expect(state.asks[0]?.guesses.get('s1')).toEqual({ guess: GUESS, grades });
  });

  test('a question remembers each student’s room and seat, even after they move or leave', () => {
    const state = given(...TWO, roomed('R2'), FROZEN, { type: 'guessed', ask: 1, student: 's1', guess: GUESS });
    const moved = [placed('s1', at('R2', 'A1')), { type: 'left', student: 's2' } as const].reduce(withEvent, state);
    expect(moved.asks[0]?.asked).toEqual(
      new Map([
        ['s1', at('R1', 'P1')],
        ['s2', at('R1', 'A1')],
      ]),
    );
  });

  test('refuses a guess from a student who has no seat, or whose room was not paused', () => {
    const state = given(...TWO, roomed('R2'), placed('s2', at('R2', 'A1')), FROZEN);
    for (const student of ['s2', 's3'])
      refused(decideAnyStudent(PROTOCOLS, state, { type: 'guess', guess: GUESS }, student), 'not-asked');
  });

  test('refuses commands in the wrong pause state, or for an unknown room or student', () => {
    refused(decideAnyClass(PROTOCOLS, given(...TWO, FROZEN), { type: 'freeze', rooms: ['R1'] }, around()), 'frozen');
    refused(decideAnyClass(PROTOCOLS, given(...TWO, FROZEN), { type: 'next-round', rotate: true }, around()), 'frozen');
    for (const type of ['show', 'thaw'] as const)
      refused(decideAnyClass(PROTOCOLS, given(...TWO), { type }, around()), 'not-frozen');
    for (const rooms of [['R9'], ['R1', 'R9']]) {
      refused(decideAnyClass(PROTOCOLS, given(...TWO), { type: 'freeze', rooms }, around([], 'R1')), 'not-in-class');
    }
    refused(decideAnyStudent(PROTOCOLS, given(...TWO), { type: 'guess', guess: GUESS }, 's1'), 'not-frozen');
    refused(decideAnyStudent(PROTOCOLS, given(...TWO), { type: 'leave' }, 's9'), 'unknown-student');
  });
});

test('commands that would unseat a player are refused during a game', () => {
  const commands: readonly ClassCommand[] = [
    { type: 'settle', settings: CLASS_DEFAULTS },
    { type: 'seat', all: true },
    { type: 'next-round', rotate: false },
    { type: 'close', room: 'R1' },
  ];
  for (const command of commands)
    refused(decideAnyClass(PROTOCOLS, given(...TWO), command, around([], 'R1')), 'game-on');
});

test('only one student can command a room’s red army, and they cannot have a seat too', () => {
  const red = (role: SeatPlace['role'], seat: Seat | null = null): SeatPlace => ({ room: 'R1', seat, role });
  const state = given(...TWO, placed('s3', red('red')));
  refused(
    decideAnyClass(PROTOCOLS, state, { type: 'move', student: 's1', place: red('red') }, around()),
    'place-taken',
  );
  refused(
    decideAnyClass(PROTOCOLS, state, { type: 'move', student: 's1', place: red('red', 'P1') }, around()),
    'no-such-seat',
  );
  expect(ruled(state, { type: 'move', student: 's3', place: red('red') })).toMatchObject([placed('s3', red('red'))]);
});

test('reducing the number of armies unseats the students of the removed armies', () => {
  const room = { ...CLASS_DEFAULTS.room, armies: 2 };
  const state = given(...TWO, placed('s3', at('R1', 'A3')), { type: 'settled', settings: { ...CLASS_DEFAULTS, room } });
  expect([...state.students.values()].map(({ place }) => place?.seat ?? null)).toEqual(['P1', 'A1', null]);
});

test('settings, locking and a new link are logged as events, and a no-op is not', () => {
  const settings = { ...CLASS_DEFAULTS, leftovers: 'pairs' } as const;
  expect(ruled(given(), { type: 'settle', settings })).toEqual([{ type: 'settled', settings }]);
  expect(ruled(given(), { type: 'lock', on: false })).toEqual([]);
  const after = [
    ...ruled(given(), { type: 'lock', on: true }),
    ...events(decideAnyClassInternal(PROTOCOLS, given(), { type: 'relink', link: 'new' }, 9)),
  ].reduce(withEvent, given());
  expect(after).toMatchObject({ locked: true, link: 'new' });
  refused(decideAnyClass(PROTOCOLS, after, { type: 'remove', student: 's1' }, around()), 'unknown-student');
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
    const state = ruling(...Array.from({ length: MOST_LESSONS }, (_, i) => keep(`l${i}`)));
    refused(decideAnyClass(PROTOCOLS, state, keep('one-more'), around()), 'too-many-lessons');
    expect(decideAnyClass(PROTOCOLS, state, keep('l3'), around()).ok).toBe(true);
  });

  test('a game remembers which lesson it was played for', () => {
    const state = given(roomed('R1'), { type: 'played', room: 'R1', session: 'x', lesson: 'a' });
    expect(state.played).toMatchObject([{ session: 'x', lesson: 'a' }]);
  });
});
