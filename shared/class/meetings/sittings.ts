/**
 * The log treats each sitting as a meeting of its own, so `MeetingsState.meeting` and stored scopes count sittings. People and
 * requests count meetings. The two numbers are the same until a meeting is held twice.
 */
import type { MarkPair, SchemeField } from '../evidence/mark-pair.ts';
import type { Student } from '../base/people.ts';
import type { Section, Sitting } from '../base/sections.ts';
import type { Scope } from '../base/activities.ts';
import { traitsOf } from './agenda/step-traits.ts';
import { protocolIn, type Named } from '../../engine/game/protocol-id.ts';
import type { ClassProtocol, ClassProtocols } from '../base/protocol.ts';
import type { MeetingsState } from './types.ts';

type Held = Pick<MeetingsState, 'meeting' | 'sittings'>;

export function sittingOf(state: Held, number = state.meeting): Sitting {
  return state.sittings?.[number - 1] ?? { meeting: number, section: null };
}

export function sittingsIn(state: Held): readonly Sitting[] {
  return state.sittings ?? Array.from({ length: state.meeting }, (_, i) => sittingOf(state, i + 1));
}

export function sittingsOf(state: Held, meeting: number): readonly number[] {
  return sittingsIn(state).flatMap((one, i) => (one.meeting === meeting ? [i + 1] : []));
}

export function protocolOfSitting({ term, settings }: MeetingsState, sitting: number): Named {
  return term.ended[sitting - 1] ?? settings.room;
}

export function lastMeeting(state: Held): number {
  return Math.max(...sittingsIn(state).map(({ meeting }) => meeting));
}

/** The scopes under which the work on a meeting or a homework is stored. */
export function storedScopes(state: Held, scope: Scope): readonly Scope[] {
  return 'meeting' in scope ? sittingsOf(state, scope.meeting).map((meeting) => ({ meeting })) : [scope];
}

export function isGradedByTicket({ term: { ticketsFrom } }: MeetingsState, meeting: number): boolean {
  return ticketsFrom !== null && meeting >= ticketsFrom;
}

/** A sitting's marking scheme, as a field to pass on. */
export function sittingScheme(state: MeetingsState, sitting = state.meeting): SchemeField {
  const { scheme } = state.term.schemes?.[sittingOf(state, sitting).meeting] ?? {};
  return scheme === undefined ? {} : { scheme };
}

/** The sittings of a meeting in which somebody has answered the exit ticket. They all have the same one. */
export function ticketSittings(state: Held & Pick<MeetingsState, 'term'>, meeting: number): readonly number[] {
  return sittingsOf(state, meeting).filter((sitting) => sitting in state.term.ticketSizes);
}

/** The sittings in which a student was marked, and the current one if they are here. */
export function sittingsAttended(state: MeetingsState, who: Student): readonly Sitting[] {
  return sittingsIn(state).filter((_, i) => {
    const ended = state.term.ended[i];
    return ended === undefined ? state.students.has(who) : who in ended.marks;
  });
}

/** Whether a student has done the current meeting's exit ticket in an earlier sitting. */
export function hasEarlierTicket(state: MeetingsState, pseudonyms: readonly string[]): boolean {
  return ticketSittings(state, sittingOf(state).meeting)
    .flatMap((sitting) => pseudonyms.flatMap((who) => state.term.ended[sitting - 1]?.marks[who] ?? []))
    .some(hasFinalTicket);
}

/** Whether no later sitting can replace these marks. */
export const hasFinalTicket = ({ incomplete, partial, ungraded }: MarkPair): boolean =>
  !incomplete && !partial && !ungraded;

/** Whether a student of this section is a guest at another section's sitting. One without a section belongs to every sitting. */
export function isGuest(sitting: Pick<Sitting, 'section'>, section: Section | null): boolean {
  return sitting.section !== null && section !== null && sitting.section !== section;
}

/** Whether the class is between two sittings. Seating students starts the next one too. */
export function isInRecess({ plan, rooms }: MeetingsState): boolean {
  return plan.recess === true && rooms.length === 0;
}

/**
 * Whether a meeting is in progress: from the first step to the wrap-up, or until the last step's time is up. Instructors
 * don't always get that far, so it is also over once a step is an hour overdue.
 */
export function isMeetingOn({ plan: { steps, at, since } }: MeetingsState, now: number): boolean {
  const step = steps[at];
  const grace = at === steps.length - 1 && step?.minutes !== null ? 0 : 60;
  return since !== null && !traitsOf(step).isWrapUp && now < since + ((step?.minutes ?? 0) + grace) * 60_000;
}

/** The milliseconds from `since` to `now`, excluding the time in which the server wasn't running and students could do nothing. */
export function timeSince(
  { standstills = [] }: Pick<MeetingsState, 'standstills'>,
  since: number,
  now: number,
): number {
  const lost = standstills.map(({ from, to }) => Math.max(0, Math.min(to ?? now, now) - Math.max(from, since)));
  return lost.reduce((left, one) => left - one, now - since);
}

export function meetingProtocol(protocols: ClassProtocols, { settings }: MeetingsState): ClassProtocol {
  return protocolIn(protocols, settings.room);
}
