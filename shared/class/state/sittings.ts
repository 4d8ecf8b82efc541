/**
 * The log treats each sitting as a meeting of its own, so `ClassState.meeting` and stored scopes count sittings. People and
 * requests count meetings. The two numbers are the same until a meeting is held twice.
 */
import type { Section, Sitting } from '../model/sections.ts';
import type { ClassState } from '../model/state.ts';
import type { Scope } from '../model/evidence.ts';

type Held = Pick<ClassState, 'meeting' | 'sittings'>;

export function sittingOf(state: Held, number = state.meeting): Sitting {
  return state.sittings?.[number - 1] ?? { meeting: number, section: null };
}

export function sittingsIn(state: Held): readonly Sitting[] {
  return state.sittings ?? Array.from({ length: state.meeting }, (_, i) => sittingOf(state, i + 1));
}

/** The numbers of a meeting's sittings, in order. */
export function sittingsOf(state: Held, meeting: number): readonly number[] {
  return sittingsIn(state).flatMap((one, i) => (one.meeting === meeting ? [i + 1] : []));
}

export function lastMeeting(state: Held): number {
  return Math.max(...sittingsIn(state).map(({ meeting }) => meeting));
}

/** The scopes under which the work on a meeting or a homework is stored. */
export function storedScopes(state: Held, scope: Scope): readonly Scope[] {
  return 'meeting' in scope ? sittingsOf(state, scope.meeting).map((meeting) => ({ meeting })) : [scope];
}

/** The sittings of a meeting in which somebody has answered the exit ticket. They all have the same one. */
export function ticketSittings(state: Held & Pick<ClassState, 'term'>, meeting: number): readonly number[] {
  return sittingsOf(state, meeting).filter((sitting) => sitting in state.term.ticketSizes);
}

/** Whether a student of this section would be sitting in. One without a section belongs to every sitting. */
export function isGuest(sitting: Pick<Sitting, 'section'>, section: Section | null): boolean {
  return sitting.section !== null && section !== null && sitting.section !== section;
}

/** From the first step to the wrap-up. Instructors don't always get that far, so a step that is an hour overdue is over too. */
export function isMeetingOn({ plan: { steps, at, since } }: ClassState, now: number): boolean {
  const step = steps[at];
  return since !== null && step?.kind !== 'end' && now < since + ((step?.minutes ?? 0) + 60) * 60_000;
}
