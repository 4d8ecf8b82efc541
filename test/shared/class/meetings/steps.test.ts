/** Moving through an agenda in both directions, and editing it on the way. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { gamesStatus } from '#shared/class/meetings/agenda/agenda-part.ts';
import { decideClass, evolveClass, NO_CLASS } from '#shared/class/whole/class.ts';
import { digestOf } from '#shared/class/base/digest.ts';
import { AGENDAS, FALLBACK_STEPS } from '#shared/class/meetings/agenda/agenda.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { agendaSchema, STEP_KINDS } from '#shared/class/meetings/steps/table.ts';
import { upgradeAgenda } from '#shared/class/whole/agenda-upgrade.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { shownAgenda } from '#shared/class/meetings/agenda/shown-agenda.ts';
import { newRoomsFor } from '../../../support/class-decisions.ts';

const QUESTION = { text: 'Why?', options: ['Because', 'No'], answer: 0 };
const REQUIRED_FIELDS = { slides: { slides: ['one', 'two', 'three'] }, vote: { question: QUESTION } };
const step = (kind, fields = {}) => ({ kind, minutes: 3, ...REQUIRED_FIELDS[kind], ...fields });
const planOf = (kinds) => kinds.split(' ').map((kind) => step(kind));

function given(steps, students = 6) {
  const arrivals = Array.from({ length: students }, (_, i) => ({ type: 'arrived', student: `s${i}`, token: `t${i}` }));
  const opened = { type: 'opened', code: 'CLASS1', link: 'l', passphrase: 'p', settings: CLASS_DEFAULTS };
  return [opened, { type: 'planned', steps }, ...arrivals].reduce(withEvent, NO_CLASS);
}

function decided(state, command, playing = []) {
  const context = { fresh: [], playing: new Set(playing), now: 5000 };
  const fresh = Array.from(
    { length: newRoomsFor(PROTOCOLS, state, command, context) },
    (_, i) => `R${state.rooms.length + i}`,
  );
  return decideClass(PROTOCOLS, state, command, { ...context, fresh });
}

function after(state, command) {
  const decision = decided(state, command);
  return decision.ok ? decision.events.reduce(withEvent, state) : expect.fail(decision.code);
}

const walk = (state, ...path) => path.reduce((now, to) => after(now, { type: 'go', from: now.agenda.at, to }), state);

describe('going forwards and back', () => {
  const start = given(planOf('arrive slides missions discuss play ticket end'));

  test.each([
    [[1], 'none'],
    [[1, 2], 'on'],
    [[1, 2, 1], 'paused'],
    [[1, 2, 1, 0, 1], 'paused'],
    [[1, 2, 1, 2], 'on'],
    [[1, 2, 1, 3], 'none'],
    [[1, 2, 3, 2], 'none'],
    [[1, 2, 3, 2, 1, 2], 'none'],
    [[1, 2, 3, 2, 2], 'on'],
    [[2, 3, 4, 3, 2], 'paused'],
    [[2, 3, 4, 3, 2, 2], 'on'],
    [[2, 3, 4, 3, 2, 3, 4], 'on'],
    [[6, 4], 'none'],
  ])('after visiting the agenda steps %j, the state of the games is %s', (path, games) => {
    expect(gamesStatus(walk(start, ...path).agenda)).toBe(games);
  });

  test('looking through the agenda before anybody has come finishes no step', () => {
    const previewed = walk(given(start.agenda.steps, 0), 1, 2, 3, 2, 1, 0);
    const begun = evolveClass(PROTOCOLS, previewed, { type: 'arrived', student: 's1', token: 't' });
    expect(walk(begun, 1, 2)).toMatchObject({ rooms: ['R0'], agenda: { at: 2 } });
  });

  test('students who come after the instructor has gone back from empty games are seated', () => {
    const begun = evolveClass(PROTOCOLS, walk(given(start.agenda.steps, 0), 2, 1), {
      type: 'arrived',
      student: 's1',
      token: 't',
    });
    expect(walk(begun, 2).rooms).toEqual(['R0']);
  });

  test('a room opens for those who came while the games were paused', () => {
    const late = ['a', 'b', 'c', 'd', 'e'].map((student) => ({ type: 'arrived', student, token: student }));
    const resumed = walk(late.reduce(withEvent, walk(start, 4, 3)), 4);
    expect([...resumed.present.values()].filter(({ place }) => place === null)).toEqual([]);
  });

  test('back at the start, the meeting has not begun unless somebody has done something', () => {
    const voting = walk(given(planOf('arrive vote end')), 1);
    const reveal = { type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true };
    const previewed = walk(after(voting, reveal), 2, 0);
    expect(previewed).toMatchObject({ term: { began: null }, agenda: { since: null, finished: [] } });
    expect(walk(previewed, 1).discussions).toMatchObject([{ number: 1, stage: 'first-vote' }]);
    const change = { type: 'set-steps', steps: AGENDAS[50], protocol: 'two-phase-commit' };
    expect(decided(previewed, change).ok).toBe(true);

    const voted = walk(evolveClass(PROTOCOLS, voting, { type: 'discussion-voted', student: 's1', option: 'a' }), 0);
    expect(voted.discussions[0].first.size).toBe(1);
    expect(decided(voted, change)).toEqual({ ok: false, code: 'meeting-begun' });
  });

  test('a first step with games waits until they are started', () => {
    const steps = [step('missions', { id: 'first' }), step('end')];
    const replaced = after(walk(start, 1, 0), { type: 'set-steps', steps });
    expect([given(steps), replaced, walk(replaced, 0)].map(({ agenda }) => gamesStatus(agenda))).toEqual([
      'none',
      'none',
      'on',
    ]);
  });

  test('a hold on starting the next night survives going back and pausing, but ends at a later step', () => {
    const held = after(walk(start, 2), { type: 'hold-nights', on: true });
    expect([walk(held, 1, 0, 1, 2), walk(held, 1, 3)].map(({ agenda }) => agenda.nightsHeld)).toEqual([
      true,
      undefined,
    ]);
  });

  test('a repeated request takes one step, and does not restart a running game', () => {
    const playing = walk(start, 4);
    expect(decided(playing, { type: 'go', from: 0, to: 4 })).toEqual({ ok: true, events: [] });
    expect(decided(playing, { type: 'go', from: 4, to: 4 }, ['R0'])).toEqual({ ok: true, events: [] });
    expect(decided(playing, { type: 'go', from: 4, to: 7 })).toEqual({ ok: false, code: 'unknown-step' });
  });

  test('slides begin with the first, and with the last on the way back', () => {
    expect([walk(start, 1).agenda.slide, walk(start, 2, 1).agenda.slide]).toEqual([0, 2]);
    expect(decided(walk(start, 1), { type: 'slide', slide: 3 })).toEqual({ ok: false, code: 'unknown-step' });
  });
});

describe('a step in which everyone plays', () => {
  const settings = { ...defaultSettings(paxos.outline), armies: 2 };

  test('seats the class for its own settings, and rotates the roles for a second game', () => {
    const first = walk(given([step('arrive'), step('play', { settings })], 8), 1);
    expect(first).toMatchObject({ rooms: ['R0', 'R1'], settings: { room: { armies: 2 } } });
    const second = walk(evolveClass(PROTOCOLS, first, { type: 'played', room: 'R0', session: 'x' }), 1);
    expect(second.present.get('s0').place.seat).not.toBe(first.present.get('s0').place.seat);
  });

  test("never changes the meeting's protocol", () => {
    const other = step('play', { settings: defaultSettings(twoPhaseCommit.outline) });
    expect(walk(given([step('arrive'), other]), 1).settings).toEqual(CLASS_DEFAULTS);
  });

  test('does not pass its lesson on to a campaign step that follows', () => {
    const lesson = walk(given([step('arrive'), step('play', { lesson: 'crossing' }), step('missions')]), 1);
    expect(lesson.settings.room.lesson).toMatchObject({ id: 'crossing' });
    expect(walk(lesson, 2).settings.room).toEqual(defaultSettings(paxos.outline));
  });
});

describe('editing the agenda', () => {
  const [arrive, slides, missions] = planOf('arrive slides missions').map((one) => ({ ...one, id: one.kind }));
  const paused = walk(given([arrive, slides, missions]), 2, 1);
  const edited = (...steps) => after(paused, { type: 'set-steps', steps });

  test('keeps the class at its step, with its games paused', () => {
    const { agenda } = edited(arrive, step('vote', { id: 'new' }), slides, missions);
    expect([agenda.at, agenda.slide, gamesStatus(agenda)]).toEqual([2, 2, 'paused']);
  });

  test('resets the current slide and games if the edit removed them', () => {
    const { agenda } = edited(arrive, { ...slides, slides: ['only'] });
    expect([agenda.slide, gamesStatus(agenda)]).toEqual([0, 'none']);
  });

  test('refuses an edit that was made to another agenda than the present one', () => {
    const seen = shownAgenda(paused.agenda).steps;
    const command = { type: 'set-steps', steps: seen.slice(0, -1), replaces: digestOf(seen) };
    expect(decided(after(paused, command), command)).toEqual({ ok: false, code: 'unknown-step' });
  });

  test('refuses to remove the current step', () => {
    const command = { type: 'set-steps', steps: [arrive, missions] };
    expect(decided(paused, command)).toEqual({ ok: false, code: 'current-step' });
  });

  test.each([
    ['a repeated id', [slides, slides]],
    ["an id that is another step's index", [step('arrive'), step('end', { id: '0' })]],
    ['a retired kind', [step('sit')]],
    ["another kind's field", [step('end', { slides: ['x'] })]],
    ['an answer that is no option', [step('vote', { question: { ...QUESTION, answer: 2 } })]],
    ['too much text', Array.from({ length: 30 }, () => step('slides', { slides: ['x'.repeat(2000)] }))],
    ['a step that is no object', [null]],
  ])('refuses %s', (_, steps) => {
    expect(v.is(agendaSchema(PROTOCOLS), steps)).toBe(false);
  });

  test('accepts every kind of step', () => {
    const steps = STEP_KINDS.map((kind) => step(kind));
    expect(v.is(agendaSchema(PROTOCOLS), steps)).toBe(true);
  });

  test('a new kind of step comes with a new WIRE_VERSION, because an older server refuses it', () => {
    const kindsByVersion = { 12: 11 };
    const advice = `Increment WIRE_VERSION if it has been released, and set its count in kindsByVersion to ${STEP_KINDS.length}.`;
    expect(kindsByVersion[WIRE_VERSION], advice).toBe(STEP_KINDS.length);
  });
});

test("the next meeting keeps the instructor's notes, but not questions whose answers are known", () => {
  const steps = [
    ...planOf('arrive slides vote'),
    step('missions', { notes: 'Mine' }),
    step('ticket', { questions: [QUESTION] }),
  ];
  const { agenda } = after(given(steps), { type: 'next-meeting', from: 1 });
  expect(agenda.steps).toEqual([step('arrive'), step('missions', { notes: 'Mine', minutes: 9 }), step('ticket')]);
  expect(agenda.previous).toEqual(steps);
});

describe('a stored agenda in the old format of rounds', () => {
  const GO = { type: 'go', from: 0, to: 1 };
  const at = (steps, index) => evolveClass(PROTOCOLS, given(steps), { type: 'stepped', step: index, at: 1 });

  test('is upgraded, whichever step it is at, to the same agenda that clients were already shown', () => {
    const upgraded = FALLBACK_STEPS.map((_, index) => {
      const state = at(FALLBACK_STEPS, index);
      const { agenda } = upgradeAgenda(state, GO).reduce(withEvent, state);
      expect(agenda).toEqual(shownAgenda(state.agenda));
      return agenda.at;
    });
    expect(upgraded).toEqual([0, 0, 1, 1, 2, 3, 3, 4, 5]);
  });

  test('is upgraded to a valid agenda even if its steps are in an unusual order', () => {
    const odd = ['ask', 'sit', 'end', 'look-back'].map((kind) => step(kind, { lesson: 'crossing' }));
    const { steps } = shownAgenda(at(odd, 1).agenda);
    expect(steps.map(({ kind }) => kind)).toEqual(['arrive', 'end', 'discuss']);
    expect(v.is(agendaSchema(PROTOCOLS), steps)).toBe(true);
  });

  test('an agenda in the current format is not changed by the upgrade', () => {
    expect(Object.values(AGENDAS).flatMap((steps) => upgradeAgenda(given(steps), GO))).toEqual([]);
  });
});

test('a class refuses a meeting or homework on a protocol that has no teaching material', () => {
  const protocols = [paxos, { ...twoPhaseCommit, teaching: undefined }].filter(isTeachable);
  const state = { ...NO_CLASS, settings: CLASS_DEFAULTS };
  const context = { fresh: [], playing: new Set(), now: 0 };
  for (const command of [
    { type: 'set-steps', steps: AGENDAS[50], protocol: 'two-phase-commit' },
    { type: 'settle', settings: { ...CLASS_DEFAULTS, room: defaultSettings(twoPhaseCommit.outline) } },
    { type: 'assign', task: { kind: 'questions', concepts: conceptsOf(twoPhaseCommit.outline), count: 6 } },
  ]) {
    expect(decideClass(protocols, state, command, context)).toEqual({ ok: false, code: 'not-offered' });
    expect(decideClass(PROTOCOLS, state, command, context).ok).toBe(true);
  }
});
