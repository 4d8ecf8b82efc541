/** Whether a pseudonym has begun a try. A scope's `meeting` is a number of the gradebook here. */
import type { MarksDecision, MarksState, MarksEvent } from '../types.ts';
import { isUnanswered, NO_WORK, scopeKey, workIn } from '../../evidence/evidence.ts';
import type { Scope } from '../../base/activities.ts';
import type { MarkPair } from '../../evidence/mark-pair.ts';
import { hasFinalTicket, sittingOf, ticketSittings } from '../../meetings/sittings.ts';
import { startOfTry } from '../../evidence/counted-try.ts';
import { hasOneTry, hasHomeworkTry } from '../../homework/counted-homework.ts';
import { done } from '../../base/decision.ts';

/** Whether the pseudonym has answered anything in this meeting's exit ticket, or in homework that has one try. */
export function hasTry(state: MarksState, scope: Scope, who: string): boolean {
  if ('assignment' in scope) return hasHomeworkTry(state, scope.assignment, who);
  if (startOfTry(state, scope, who) !== undefined) return true;
  return ticketSittings(state, scope.meeting).some((sitting) => {
    const ended = state.term.ended[sitting - 1];
    return ended ? hasTicketAnswers(ended.marks[who]) : ticketAnswersIn(state, sitting, who) > 0;
  });
}

export function ticketAnswersIn({ portfolio, trails }: MarksState, sitting: number, who: string): number {
  const scope = { meeting: sitting };
  const { evidence } = workIn(portfolio, scope).get(who) ?? NO_WORK;
  const shelved = trails?.get(scopeKey(scope))?.get(who)?.ticketAnswers ?? 0;
  return shelved + evidence.filter((one) => one.ticket && !isUnanswered(one)).length;
}

export function hasTicketAnswers(marks: MarkPair | undefined): boolean {
  return marks !== undefined && (hasFinalTicket(marks) || marks.partial === true);
}

/** Adds the start of a try to a decision that has its first answer. */
export function withTryBegun(state: MarksState, decision: MarksDecision, at: number): MarksDecision {
  if (!decision.ok) return decision;
  const begun = decision.events.flatMap((event): readonly MarksEvent[] => {
    if (event.type !== 'observed') return [];
    const { who, evidence } = event;
    const scope = 'meeting' in event.scope ? { meeting: sittingOf(state).meeting } : event.scope;
    const isOnce = 'meeting' in scope ? evidence.some(({ ticket }) => ticket) : hasOneTry(state, scope.assignment);
    return isOnce && !hasTry(state, scope, who) ? [{ type: 'try-begun', scope, who, at }] : [];
  });
  return done(...begun, ...decision.events);
}
