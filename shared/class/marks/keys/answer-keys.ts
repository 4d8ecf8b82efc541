/** The keys of an instructor's questions in exit tickets and homework, which may have been corrected. */
import { withEntry } from '../../base/collections.ts';
import { scopeKey, workIn, type Correction, type Evidence } from '../../evidence/evidence.ts';
import type { Scope } from '../../base/activities.ts';
import { rightOptions, type KeyedOwn } from '../../base/questions.ts';
import { sittingOf } from '../../meetings/sittings.ts';
import type { MarksState } from '../types.ts';
import { ownQuestionsOf } from '../../homework/assignments.ts';

/** The options that count as right after a correction, beginning with the key. */
export function correctedOptions(
  question: KeyedOwn,
  { key, keep }: Pick<Correction, 'key' | 'keep'>,
): readonly string[] {
  return [...new Set([key, ...(keep ? rightOptions(question) : [])])];
}

/** The instructor's questions in a homework, or in a meeting's ticket once somebody has begun it. */
export function ownQuestionsIn(state: MarksState, scope: Scope): readonly KeyedOwn[] {
  return 'meeting' in scope
    ? (state.term.ticketQuestions[scope.meeting] ?? [])
    : ownQuestionsOf(state, scope.assignment);
}

export function correctionsIn(state: MarksState): Readonly<Record<number, number>> {
  const counts = Object.entries(state.term.ticketQuestions).map(
    ([sitting, questions]) =>
      [
        sittingOf(state, Number(sitting)).meeting,
        questions.reduce((sum, { corrections = 0 }) => sum + corrections, 0),
      ] as const,
  );
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}

/** Marks a scope's answers by the keys as they are now. A shelf may have been written before one was corrected. */
export function withCurrentKeys<State extends MarksState>(state: State, scope: Scope): State {
  if (ownQuestionsIn(state, scope).length === 0) return state;
  const work = [...workIn(state.portfolio, scope)].map(
    ([who, own]) => [who, { ...own, evidence: markedByCurrentKeys(state, scope, own.evidence) }] as const,
  );
  return { ...state, portfolio: withEntry(state.portfolio, scopeKey(scope), new Map(work)) };
}

export function markedByCurrentKeys(
  state: MarksState,
  scope: Scope,
  evidence: readonly Evidence[],
): readonly Evidence[] {
  return evidence.map((one) => {
    if (one.source.kind !== 'own') return one;
    const question = ownQuestionsIn(state, scope)[one.source.index];
    return { ...one, right: question !== undefined && rightOptions(question).includes(one.source.option) };
  });
}
