/** Files evidence in the portfolio, and counts the changes that make pages fetch the gradebook again. */
import { withEntry, mapped, without } from '../base/collections.ts';
import { firstAttempts, NO_WORK, scopeKey, workIn, type WorkEvent, type Portfolio } from './evidence.ts';
import type { GradebookState } from './mark-pair.ts';
import type { Scope } from '../base/activities.ts';
import type { EvidenceState, EvidenceCommand, EvidenceEvent } from './types.ts';

export const withChangeCounted = (marking: GradebookState): GradebookState => ({
  ...marking,
  changes: marking.changes + 1,
});

export function evolvePortfolio(portfolio: Portfolio, event: WorkEvent): Portfolio {
  let all = workIn(portfolio, event.scope);
  for (const who of [event.who].flat()) {
    const work = all.get(who) ?? NO_WORK;
    const { evidence, activities } = work;
    if (event.type === 'observed')
      all = withEntry(all, who, { ...work, evidence: firstAttempts(evidence, event.evidence) });
    else {
      const done = event.done || activities[event.activity] === true;
      const miss = event.misses?.[who];
      // The class may visit a step several times. Keep the miss from the longest visit.
      const isLongest = miss !== undefined && miss.seconds >= (work.misses?.[event.activity]?.seconds ?? 0);
      const misses = isLongest && { misses: { ...work.misses, [event.activity]: miss } };
      all = withEntry(all, who, { ...work, ...misses, activities: { ...activities, [event.activity]: done } });
    }
  }
  return withEntry(portfolio, scopeKey(event.scope), all);
}

export function withGame(marking: GradebookState, session: string, scope: Scope, marked: boolean): GradebookState {
  return { ...marking, games: withEntry(marking.games, session, { scope, marked }) };
}

export function decideCountColumn({ marking }: EvidenceState, command: EvidenceCommand): readonly EvidenceEvent[] {
  return marking.leftOut.includes(command.column) === command.on ? [{ ...command, type: 'column-counted' }] : [];
}

/** Deletes these people's work and tries in one meeting or assignment. */
export function withoutEvidence(state: EvidenceState, scope: Scope, people: readonly string[]): Partial<EvidenceState> {
  const { portfolio, trails, tries, marking } = state;
  const others = <Value>(all: ReadonlyMap<string, ReadonlyMap<string, Value>>) =>
    mapped(all, (byPerson, key) => (key === scopeKey(scope) ? without(byPerson, people) : byPerson));
  return {
    trails: trails && others(trails),
    tries: tries && others(tries),
    portfolio: withEntry(portfolio, scopeKey(scope), without(workIn(portfolio, scope), people)),
    marking: withChangeCounted(marking),
  };
}
