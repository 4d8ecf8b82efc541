/** Which of a student's tries counts, in work that can be done only once. A scope's `meeting` is a number of the gradebook here. */
import { grouped } from '../base/collections.ts';
import { scopeKey } from './evidence.ts';
import type { Scope } from '../base/activities.ts';
import { columnOfScope } from '../base/columns.ts';
import type { TryStart } from './tries.ts';
import { partIn, PRECEDENCE, type StudentRecord } from '../people/records/records.ts';
import type { EvidenceState } from './types.ts';

/** Undefined if it hasn't begun, or began under an earlier release. */
export function startOfTry({ tries }: EvidenceState, scope: Scope, who: string): TryStart | undefined {
  return tries?.get(scopeKey(scope))?.get(who);
}

export function settlementOf({ parts }: StudentRecord, scope: Scope) {
  return parts.map(({ settled }) => settled?.[columnOfScope(scope)]).find(Boolean);
}

/**
 * The one of these pseudonyms' tries that counts. `progress` decides only between tries under different names, which the instructor
 * has merged. It is never simply the best, so a second name is no second try.
 */
export function countedTry(
  state: EvidenceState,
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
