/** Which of a student's tries counts, in work that can be done only once. A scope's `meeting` is a number of the gradebook here. */
import { grouped } from '../../base/collections.ts';
import type { ClassEvent, ClassState } from '../../base/class.ts';
import type { ClassDecision } from '../../base/decision.ts';
import { isUnanswered, NO_WORK, scopeKey, workIn, type Scope } from '../../evidence/evidence.ts';
import { requiredStreakOf } from '../../homework/homework.ts';
import type { ColumnId, MarkPair } from '../../evidence/mark-pair.ts';
import type { TryStart } from '../../evidence/tries.ts';
import { assignmentIn } from '../../homework/assignments.ts';
import { hasFinalTicket, sittingOf, ticketSittings } from '../../meetings/sittings.ts';
import { trustIn } from '../../people/devices/devices.ts';
import { partIn, PRECEDENCE, recordOf, type Register, type StudentRecord } from '../../people/records/records.ts';

export const columnOfScope = (scope: Scope): ColumnId =>
  'meeting' in scope ? `meeting_${scope.meeting}` : `homework_${scope.assignment}`;

/** Undefined if it hasn't begun, or began under an earlier release. */
export function startOfTry({ tries }: ClassState, scope: Scope, who: string): TryStart | undefined {
  return tries?.get(scopeKey(scope))?.get(who);
}

/** Whether the pseudonym has answered anything in this meeting's exit ticket, or in homework that has one try. */
export function hasTry(state: ClassState, scope: Scope, who: string): boolean {
  if ('assignment' in scope) {
    const { evidence, shelved } = workIn(state.portfolio, scope).get(who) ?? NO_WORK;
    return (evidence.length > 0 || shelved !== undefined) && hasOneTry(state, scope.assignment);
  }
  if (startOfTry(state, scope, who) !== undefined) return true;
  return ticketSittings(state, scope.meeting).some((sitting) => {
    const ended = state.term.ended[sitting - 1];
    return ended ? hasTicketAnswers(ended.marks[who]) : ticketAnswersIn(state, sitting, who) > 0;
  });
}

function hasOneTry(state: ClassState, number: number): boolean {
  const assignment = assignmentIn(state, number);
  return assignment !== null && !('task' in assignment && requiredStreakOf(assignment.task) !== undefined);
}

export function ticketAnswersIn({ portfolio, trails }: ClassState, sitting: number, who: string): number {
  const scope = { meeting: sitting };
  const { evidence } = workIn(portfolio, scope).get(who) ?? NO_WORK;
  const shelved = trails?.get(scopeKey(scope))?.get(who)?.ticketAnswers ?? 0;
  return shelved + evidence.filter((one) => one.ticket && !isUnanswered(one)).length;
}

export function hasTicketAnswers(marks: MarkPair | undefined): boolean {
  return marks !== undefined && (hasFinalTicket(marks) || marks.partial === true);
}

/** Adds the start of a try to a decision that has its first answer. */
export function withTryBegun(
  state: ClassState,
  register: Register,
  decision: ClassDecision,
  at: number,
): ClassDecision {
  if (!decision.ok) return decision;
  const begun = decision.events.flatMap((event): readonly ClassEvent[] => {
    if (event.type !== 'observed') return [];
    const { who, evidence } = event;
    const scope = 'meeting' in event.scope ? { meeting: sittingOf(state).meeting } : event.scope;
    const isOnce = 'meeting' in scope ? evidence.some(({ ticket }) => ticket) : hasOneTry(state, scope.assignment);
    const record = recordOf(register, who);
    if (!isOnce || record === null || hasTry(state, scope, who)) return [];
    return [{ type: 'try-begun', scope, who, at, trust: trustIn(record, who), record: record.id }];
  });
  return { ok: true, events: [...begun, ...decision.events] };
}

export function settlementOf({ parts }: StudentRecord, scope: Scope) {
  return parts.map(({ settled }) => settled?.[columnOfScope(scope)]).find(Boolean);
}

/**
 * The one of these pseudonyms' tries that counts. `progress` decides only between tries under different names, which the instructor
 * has merged. It is never simply the best, so a second name is no second try.
 */
export function countedTry(
  state: ClassState,
  scope: Scope,
  record: StudentRecord,
  tries: readonly string[],
  progress: (who: string) => number,
): string | undefined {
  if (tries.length < 2) return tries[0];
  const chosen = settlementOf(record, scope)?.counts;
  if (chosen !== undefined && tries.includes(chosen)) return chosen;

  const startOf = (who: string) => startOfTry(state, scope, who);
  const first = Math.min(...tries.map((who) => precedenceOf(record, who, startOf(who))));
  const rivals = tries.filter((who) => precedenceOf(record, who, startOf(who)) === first);
  const furthest = (all: readonly string[]) => all.toSorted((a, b) => progress(b) - progress(a))[0];
  // Earlier releases knew no order of tries, and counted the most complete. Theirs came before all that are logged.
  const earlier = furthest(rivals.filter((who) => startOf(who) === undefined)) ?? [];
  const logged = [...(state.tries?.get(scopeKey(scope))?.keys() ?? [])].filter((who) => rivals.includes(who));
  const inOrder = [earlier, logged].flat();
  const byName = grouped(inOrder, (who) => [startOf(who)?.record ?? record.id]);
  const counted = [...byName.values()].map((own) => own.find((who) => startOf(who)?.trust === 'proof') ?? own[0]);
  return furthest(inOrder.filter((who) => counted.includes(who)));
}

function precedenceOf(record: StudentRecord, who: string, start: TryStart | undefined): number {
  const { doubt, precedence } = partIn(record, who) ?? {};
  if (doubt === 'disowned') return PRECEDENCE.disowned;
  if (
    precedence !== undefined &&
    (start === undefined || (start.record !== record.id && precedence === PRECEDENCE.moved))
  )
    return precedence;
  return start?.trust === 'unknown' ? PRECEDENCE.unknown : PRECEDENCE.known;
}
