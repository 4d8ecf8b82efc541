/** Which of a student's tries counts, in work that can be done only once. A scope's `meeting` is a number of the gradebook here. */
import { scopeKey } from './evidence.ts';
import type { Scope } from '../base/activities.ts';
import { columnOfScope } from '../base/columns.ts';
import type { TryStart } from './tries.ts';
import type { Settlement, StudentRecord } from '../people/records/records.ts';
import type { EvidenceState } from './types.ts';

/** Undefined if it hasn't begun, or began under an earlier release. */
export function startOfTry({ tries }: EvidenceState, scope: Scope, who: string): TryStart | undefined {
  return tries?.get(scopeKey(scope))?.get(who);
}

export function settlementOf({ parts }: StudentRecord, scope: Scope): Settlement | undefined {
  return parts.map(({ settled }) => settled?.[columnOfScope(scope)]).find(Boolean);
}

/** These pseudonyms in the order in which their tries began. Those of earlier releases came before all that are logged. */
export function inOrderOfTries(state: EvidenceState, scope: Scope, tries: readonly string[]): readonly string[] {
  const logged = [...(state.tries?.get(scopeKey(scope))?.keys() ?? [])];
  return tries.toSorted((a, b) => logged.indexOf(a) - logged.indexOf(b));
}

/** The one of these pseudonyms' tries that counts: the one that was chosen, or else the first. */
export function countedTry(
  state: EvidenceState,
  scope: Scope,
  record: StudentRecord,
  tries: readonly string[],
): string | undefined {
  if (tries.length < 2) return tries[0];
  const chosen = settlementOf(record, scope)?.counts;
  return tries.find((who) => who === chosen) ?? inOrderOfTries(state, scope, tries)[0];
}
