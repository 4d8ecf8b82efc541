/** The events that settle the rules by which a meeting is marked. */
import { workIn } from '../../evidence/evidence.ts';
import type { SittingResult, SchemeField } from '../../evidence/mark-pair.ts';
import { hasLegacyGrades, hasSittingBegun, sessionsIn } from '../rooms/games.ts';
import { isGradedByTicket, sittingOf, sittingsOf, sittingScheme } from '../sittings.ts';
import type { MeetingsState, MeetingsEvent } from '../types.ts';

/** Switches an older class to grading by exit ticket. A meeting that has already begun keeps the rule that it began under. */
export function adoptTickets(state: MeetingsState, from = state.meeting): readonly MeetingsEvent[] {
  const { term, meeting, portfolio } = state;
  if (term.ticketsFrom !== null) return [];
  const scope = { meeting };
  const hasGames = hasLegacyGrades(state, scope) || sessionsIn(state, scope).length > 0;
  const hasBegun = term.began !== null || hasGames || workIn(portfolio, scope).size > 0;
  return from === meeting && hasBegun ? [] : [{ type: 'tickets-graded', from }];
}

/** Lets the instructor decide which activities count. In a stored sitting without this event, any with a participant counts. */
export function beginCounting(state: MeetingsState): readonly MeetingsEvent[] {
  return hasSittingBegun(state) || !isGradedByTicket(state, state.meeting) ? [] : [{ type: 'counting-begun' }];
}

/** The current meeting's marking scheme once a step is taken. A meeting that any section has begun keeps its scheme. */
export function schemeAfter(state: MeetingsState, { scheme }: SchemeField): SchemeField {
  const isHeld = ({ began, marks }: SittingResult): boolean => began !== null || Object.keys(marks).length > 0;
  const earlier = sittingsOf(state, sittingOf(state).meeting).flatMap((sitting) => state.term.ended[sitting - 1] ?? []);
  if (hasSittingBegun(state) || earlier.some(isHeld)) return sittingScheme(state);
  return scheme ? { scheme } : {};
}

export function setScheme(state: MeetingsState, asked: SchemeField): readonly MeetingsEvent[] {
  const next = schemeAfter(state, asked);
  return next.scheme === sittingScheme(state).scheme ? [] : [{ type: 'scheme-set', ...next }];
}
