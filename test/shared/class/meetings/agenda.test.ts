/** The agenda of a class: a step brings about what the instructor could do one by one. */
import { describe, expect, test } from 'vitest';
import type { ClassCommand, ClassEvent, ClassState } from '#shared/class/whole/types.ts';
import type { DecisionContext } from '#shared/class/base/decision.ts';
import { minutesOf, AGENDA_LIMITS, AGENDAS, SLIDES } from '#shared/class/meetings/agenda/agenda.ts';
import { newRoomsFor } from '../../../support/class-decisions.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';

const OPENED = { type: 'opened', code: 'CLASS1', link: 'l', passphrase: 'p', settings: CLASS_DEFAULTS } as const;
const HERE = [1, 2, 3].map((n): ClassEvent => ({ type: 'arrived', student: `s${n}`, token: `t${n}` }));
const PLANNED: ClassEvent = {
  type: 'planned',
  steps: [
    { kind: 'arrive', minutes: 4 },
    { kind: 'play', minutes: 10, lesson: null },
    { kind: 'discuss', minutes: 7 },
    { kind: 'play', minutes: 9, lesson: 'all-at-once' },
    { kind: 'end', minutes: 4 },
  ],
};
const given = (...events: readonly ClassEvent[]): ClassState =>
  [OPENED, PLANNED, ...events].reduce(withEvent, NO_CLASS);

const around = (fresh: readonly string[] = []): DecisionContext => ({
  fresh,
  playing: new Set(),
  now: 5000,
});

function taken(state: ClassState, command: ClassCommand, there = around()): readonly ClassEvent[] {
  const decision = decideClass(PROTOCOLS, state, command, there);
  return decision.ok ? decision.events : expect.fail(decision.code);
}
const after = (state: ClassState, events: readonly ClassEvent[]): ClassState => events.reduce(withEvent, state);
const types = (events: readonly ClassEvent[]): readonly string[] => events.map(({ type }) => type);
const go = (from: number, to = from + 1): ClassCommand => ({ type: 'go', from, to });

describe('the agendas', () => {
  test.each([20, 50, 90] as const)(
    'the %i-minute plan adds up to its length, and has every part of a prepared class',
    (length) => {
      const steps = AGENDAS[length];
      expect(minutesOf(steps)).toBe(length);
      const kinds = new Set(steps.map(({ kind }) => kind));
      expect([...kinds]).toEqual(['arrive', 'brief', 'warm-up', 'missions', 'discuss', 'ticket', 'end']);
      expect(steps.length).toBeLessThanOrEqual(AGENDA_LIMITS.steps);
    },
  );

  test('a class opens with the requested agenda, or else with the default agenda that old stored logs rely on', () => {
    const opened = (agenda?: typeof AGENDAS.free) => {
      const decision = decideClassInternal(PROTOCOLS, NO_CLASS, { ...OPENED, type: 'open', agenda }, 1);
      return after(NO_CLASS, decision.ok ? decision.events : []).agenda.steps;
    };
    expect(opened(AGENDAS.free)).toEqual(AGENDAS.free);
    expect(
      opened()
        .map(({ kind }) => kind)
        .join(' '),
    ).toBe('arrive sit play ask look-back play ask look-back end');
  });
});

describe('the briefing', () => {
  const arriving = given({ type: 'planned', steps: AGENDAS[50] });
  const briefing = after(arriving, taken(arriving, go(0)));
  const slide = (number: number): ClassCommand => ({ type: 'slide', slide: number });

  test('shows a slide once, however often it is asked for', () => {
    const shown = after(briefing, taken(briefing, slide(2)));
    expect(shown.agenda).toMatchObject({ at: 1, slide: 2 });
    expect(taken(shown, slide(2))).toEqual([]);
  });

  test('refuses a slide that does not exist, and any slide at another step', () => {
    const refusal = { ok: false, code: 'unknown-step' };
    expect(decideClass(PROTOCOLS, briefing, slide(SLIDES.length), around())).toEqual(refusal);
    expect(decideClass(PROTOCOLS, arriving, slide(1), around())).toEqual(refusal);
  });

  test('is at its last slide when the class comes back to it', () => {
    const later = after(briefing, taken(briefing, go(1)));
    expect(after(later, taken(later, go(2, 1))).agenda.slide).toBe(SLIDES.length - 1);
  });
});

describe('moving to a step', () => {
  test('seats everybody, in rooms for the next lesson', () => {
    const state = given(...HERE);
    expect(newRoomsFor(PROTOCOLS, state, go(0), around())).toBe(1);
    const events = taken(state, go(0), around(['R1']));
    expect(types(events)).toEqual([
      'tickets-graded',
      'scheme-set',
      'counting-begun',
      'settled',
      'roomed',
      'placed',
      'placed',
      'placed',
      'stepped',
    ]);
    expect(after(state, events).settings.room).toMatchObject({ level: 'guided' });
    expect(after(state, events).agenda).toMatchObject({ at: 1, since: 5000, round: 1 });
  });

  test('works even if nobody has joined', () => {
    expect(types(taken(given(), go(0)))).toEqual([
      'tickets-graded',
      'scheme-set',
      'counting-begun',
      'settled',
      'stepped',
    ]);
  });

  test('advances only one step if the same command is sent twice', () => {
    const state = after(given(), taken(given(), go(0)));
    expect(taken(state, go(0))).toEqual([]);
  });

  test('opens a new room for a latecomer if all seats are taken', () => {
    const full = [1, 2, 3, 4, 5, 6, 7].map((n): ClassEvent => ({ type: 'arrived', student: `s${n}`, token: `t${n}` }));
    const seated = after(given(...full.slice(0, 6)), taken(given(...full.slice(0, 6)), go(0), around(['R1'])));
    const late = after(seated, full.slice(6));
    expect(newRoomsFor(PROTOCOLS, late, go(1, 3), around())).toBe(1);
    const events = taken(late, go(1, 3), around(['R2']));
    expect(after(late, events).present.get('s7')?.place).toEqual({ room: 'R2', seat: 'P1', role: 'player' });
    // The class is there already: nobody opens a room for nothing.
    expect(newRoomsFor(PROTOCOLS, after(late, events), go(1, 3), around())).toBe(0);
    expect(newRoomsFor(PROTOCOLS, late, go(0), around())).toBe(0);
  });

  test('rotates the seats for the next game, once a game has been played', () => {
    const seated = after(given(...HERE), taken(given(...HERE), go(0), around(['R1'])));
    expect(types(taken(seated, go(1, 3)))).toEqual(['settled', 'stepped']);
    const played = after(seated, [{ type: 'played', room: 'R1', session: 'g1', at: 6000 }]);
    const second = taken(played, go(1, 3));
    expect(types(second)).toEqual(['round', 'placed', 'placed', 'placed', 'settled', 'stepped']);
    expect(after(played, second).agenda.round).toBe(2);
    expect(after(played, second).settings.room.lesson?.id).toBe('all-at-once');
  });

  test('refuses a step beyond the end, and a new agenda that ends before the current step', () => {
    const state = after(given(), [{ type: 'stepped', step: 4, at: 1 }]);
    expect(decideClass(PROTOCOLS, state, go(4), around())).toEqual({ ok: false, code: 'unknown-step' });
    const short: ClassCommand = { type: 'set-steps', steps: PLANNED.steps.slice(0, 4) };
    expect(decideClass(PROTOCOLS, state, short, around())).toEqual({ ok: false, code: 'current-step' });
  });
});

test('the projector keeps a pinned screen until the next step', () => {
  const state = after(given(), taken(given(), { type: 'hold-wall', scene: 'seats' }));
  expect(state.agenda.held).toBe('seats');
  expect(after(state, taken(state, go(0))).agenda.held).toBeNull();
});
