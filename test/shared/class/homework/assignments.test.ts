import { describe, expect, test } from 'vitest';
import { attemptsAt, peopleIn, attemptToEvict } from '#shared/class/homework/attempts.ts';
import { MAX_ASSIGNMENTS, MAX_ATTEMPTS, type AttemptStart } from '#shared/class/homework/homework.ts';
import type { ClassCommand, ClassEvent, ClassState, ClassDecision } from '#shared/class/whole/types.ts';
import { decideClass, decideClassInternal, evolveClass, NO_CLASS } from '#shared/class/whole/class.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { LessonResult } from '#shared/learning/lessons/result.ts';

const OPENED: ClassEvent = { type: 'opened', code: 'CLASS1', link: 'l', passphrase: 'p', settings: CLASS_DEFAULTS };
const given = (...events: readonly ClassEvent[]): ClassState => [OPENED, ...events].reduce(withEvent, NO_CLASS);
const NOBODY = { fresh: [], playing: new Set<string>(), now: 0 };
const ruled = (state: ClassState, command: ClassCommand): ClassDecision =>
  decideClass(PROTOCOLS, state, command, NOBODY);

const ASSIGN = { type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null } as const;
const assigned = (assignment: number, until: number | null = null): ClassEvent => ({
  type: 'assigned',
  assignment,
  lesson: oneOfficer,
  own: false,
  title: null,
  until,
});
const attempt = (room: string, person = 'p1', rest: Partial<AttemptStart> = {}) =>
  ({ type: 'attempt', assignment: 1, person, token: `token of ${room}`, room, role: 'P1', at: 50, ...rest }) as const;
const attempted = (room: string, person = 'p1', assignment = 1): ClassEvent => ({
  ...attempt(room, person, { assignment }),
  type: 'attempted',
});
const RESULT: LessonResult = {
  ended: 90,
  lasted: 40,
  outcome: 'consensus',
  goals: [true, false],
  broken: [],
  answers: [],
};

describe('handing out a lesson', () => {
  test('stores a copy of the lesson under the next assignment number', () => {
    const decided = ruled(given(assigned(1)), { ...ASSIGN, title: 'Week 3', until: 100 });
    const lesson = oneOfficer;
    expect(decided).toEqual({
      ok: true,
      events: [
        { type: 'assigned', assignment: 2, lesson, own: false, required: true, scheme: 2, title: 'Week 3', until: 100 },
      ],
    });
  });

  test('an assignment keeps its copy of a class’s own lesson after the lesson is deleted', () => {
    const mine = { ...oneOfficer, id: 'mine' };
    const kept = given({ type: 'lesson-kept', lesson: mine });
    const decided = ruled(kept, { ...ASSIGN, lesson: 'mine', own: true });
    const state = (decided.ok ? decided.events : []).reduce(withEvent, kept);
    const after = evolveClass(PROTOCOLS, state, { type: 'lesson-dropped', lesson: 'mine' });
    expect(after.assignments[0]).toHaveProperty('lesson', mine);
  });

  test('refuses a lesson that is neither built in nor the class’s own', () => {
    expect(ruled(given(), { ...ASSIGN, lesson: 'nowhere' })).toEqual({ ok: false, code: 'unknown-lesson' });
    expect(ruled(given(), { ...ASSIGN, own: true })).toEqual({ ok: false, code: 'unknown-lesson' });
  });

  test('refuses an assignment over the limit, not counting deleted ones', () => {
    const full = given(...Array.from({ length: MAX_ASSIGNMENTS }, (_, i) => assigned(i + 1)));
    expect(ruled(full, ASSIGN)).toEqual({ ok: false, code: 'too-many-assignments' });
    const state = evolveClass(PROTOCOLS, full, { type: 'assignment-dropped', assignment: 3 });
    expect(ruled(state, ASSIGN)).toMatchObject({ ok: true, events: [{ assignment: MAX_ASSIGNMENTS + 1 }] });
  });

  test('an assignment can be closed and reopened with a new deadline, and a no-op logs no event', () => {
    const closing = { type: 'set-assignment', assignment: 1, open: false, until: null } as const;
    const event: ClassEvent = { ...closing, type: 'assignment-set' };
    expect(ruled(given(assigned(1)), closing)).toEqual({ ok: true, events: [event] });
    expect(ruled(given(assigned(1), event), closing)).toEqual({ ok: true, events: [] });
    expect(ruled(given(assigned(1), event), { ...closing, open: true, until: 70 })).toMatchObject({
      events: [{ open: true, until: 70 }],
    });
    expect(ruled(given(), closing)).toEqual({ ok: false, code: 'unknown-assignment' });
  });

  test('deleting an assignment also removes the people who attempted only that one', () => {
    const state = given(assigned(1), assigned(2), attempted('R1', 'p1'), attempted('R2', 'p2', 2));
    const dropped = ruled(state, { type: 'drop-assignment', assignment: 1 });
    expect(dropped).toEqual({ ok: true, events: [{ type: 'assignment-dropped', assignment: 1 }] });
    const after = evolveClass(PROTOCOLS, state, { type: 'assignment-dropped', assignment: 1 });
    expect(peopleIn(after)).toEqual(new Set(['p2']));
    expect(ruled(after, { type: 'drop-assignment', assignment: 1 })).toEqual({ ok: true, events: [] });
    expect(decideClassInternal(PROTOCOLS, after, attempt('R9'), 9)).toEqual({ ok: false, code: 'unknown-assignment' });
  });
});

describe('an attempt', () => {
  const decide = (state: ClassState, internal: ReturnType<typeof attempt>) =>
    decideClassInternal(PROTOCOLS, state, internal, 9);

  test('is numbered per person', () => {
    const state = given(assigned(1), attempted('R1'), attempted('R2', 'p2'), attempted('R3'));
    expect(attemptsAt(state, 1).map(({ person, number }) => `${person} ${number}`)).toEqual(['p1 1', 'p2 1', 'p1 2']);
    expect(state.personCount).toBe(2);
    expect(decide(state, attempt('R4'))).toEqual({ ok: true, events: [attempted('R4')] });
  });

  test('is refused once the assignment is closed by hand or reaches its deadline', () => {
    expect(decide(given(assigned(1, 51)), attempt('R1'))).toMatchObject({ ok: true });
    expect(decide(given(assigned(1, 50)), attempt('R1'))).toEqual({ ok: false, code: 'assignment-closed' });
    const closed = given(assigned(1), { type: 'assignment-set', assignment: 1, open: false, until: null });
    expect(decide(closed, attempt('R1'))).toEqual({ ok: false, code: 'assignment-closed' });
  });

  test('is refused for a seat that the lesson does not offer to a solo player', () => {
    expect(decide(given(assigned(1)), { ...attempt('R1'), role: 'A3' })).toEqual({ ok: false, code: 'no-such-seat' });
    expect(decide(given(assigned(1)), { ...attempt('R1'), role: 'red' })).toEqual({ ok: false, code: 'no-such-seat' });
  });

  test('is refused when the assignment reaches its total limit of attempts, under whatever names', () => {
    const many = (count: number, person: (i: number) => string): readonly ClassEvent[] =>
      Array.from({ length: count }, (_, i) => attempted(`R${i}`, person(i)));
    const busy = given(assigned(1), ...many(60, () => 'p1'));
    expect(decide(busy, attempt('X', 'p1'))).toMatchObject({ ok: true });
    const full = given(assigned(1), ...many(MAX_ATTEMPTS, (i) => `p${i + 1}`));
    expect(decide(full, attempt('X', 'p5000'))).toEqual({ ok: false, code: 'attempts-used' });
  });

  test('can be evicted if it ended without a move, but never if it is a try, unfinished or open', () => {
    const begun = ['R1', 'R2', 'R3', 'R4'].flatMap((room): ClassEvent[] => [
      attempted(room),
      { type: 'played', room, session: room },
    ]);
    const idle = ['R2', 'R3'].map((room): ClassEvent => ({
      type: 'scored',
      room,
      result: { ...RESULT, acted: false },
    }));
    const state = given(assigned(1), ...begun, { type: 'scored', room: 'R1', result: RESULT }, ...idle);
    expect(attemptToEvict(state, 1, (room) => ({ R2: 1, R3: 5 })[room] ?? 9)?.room).toBe('R3');
    expect(attemptToEvict(state, 1, () => 0)).toBeNull();
  });

  test('records its game in the class under the assignment, and is scored only once', () => {
    const begun = given(assigned(1), attempted('R1'), { type: 'played', room: 'R1', session: 'g1', at: 60 });
    expect(begun.games).toMatchObject([{ room: 'R1', session: 'g1', assignment: 1 }]);
    expect(begun.attempts.get('R1')).toMatchObject({ session: 'g1', result: null });
    const result = { ...RESULT, acted: true };
    const score = { type: 'score', room: 'R1', result } as const;
    const scored: ClassEvent = { ...score, type: 'scored' };
    expect(decideClassInternal(PROTOCOLS, begun, score, 9)).toEqual({ ok: true, events: [scored] });
    const after = evolveClass(PROTOCOLS, begun, scored);
    expect(after.attempts.get('R1')?.result).toEqual(result);
    const other = { ...score, result: { ...RESULT, goals: [true, true] } };
    expect(decideClassInternal(PROTOCOLS, after, other, 9)).toEqual({ ok: true, events: [] });
    expect(decideClassInternal(PROTOCOLS, after, { ...score, room: 'R2' }, 9)).toEqual({ ok: true, events: [] });
  });

  test('is deleted when its record is deleted by hand, but keeps its result when the record expires', () => {
    const over = given(assigned(1), attempted('R1'), { type: 'played', room: 'R1', session: 'g1' }, attempted('R2'), {
      type: 'scored',
      room: 'R1',
      result: RESULT,
    });
    expect(
      evolveClass(PROTOCOLS, over, { type: 'erased', session: 'g1', due: true }).attempts.get('R1')?.result,
    ).toEqual(RESULT);
    const by = evolveClass(PROTOCOLS, over, { type: 'erased', session: 'g1' });
    expect([...by.attempts.keys()]).toEqual(['R2']);
    // No number is used twice.
    expect(evolveClass(PROTOCOLS, by, attempted('R3')).attempts.get('R3')?.number).toBe(3);
  });
});
