/** Corrects the key of an instructor's question in an exit ticket, and marks everybody's answers to it again. */
import { withEntry } from '../collections.ts';
import type { Correction, KeyCorrected } from '../model/events.ts';
import { scopeKey, workIn, type Evidence } from '../model/evidence.ts';
import type { Term } from '../model/marks.ts';
import type { StoredStep } from '../model/plan.ts';
import { rightOptions, type KeyedOwn } from '../model/questions.ts';
import type { ClassState } from '../model/state.ts';

/** The options that count as right after a correction, beginning with the key. */
export function correctedOptions(
  question: KeyedOwn,
  { key, keep }: Pick<Correction, 'key' | 'keep'>,
): readonly string[] {
  return [...new Set([key, ...(keep ? rightOptions(question) : [])])];
}

export function evolveKeys(state: ClassState, event: KeyCorrected): ClassState {
  const { meeting, question: index, key, understanding = {}, author } = event;
  const { term, plan, marking } = state;
  const questions = term.ticketQuestions[meeting] ?? [];
  const question = questions[index];
  if (question === undefined) return state;
  const alsoRight = correctedOptions(question, event).slice(1);
  const rekeyed = { ...question, key, alsoRight, corrections: (question.corrections ?? 0) + 1 };
  const ticketQuestions = { ...term.ticketQuestions, [meeting]: questions.with(index, rekeyed) };
  const ended = term.ended.map((one, i) => {
    if (i + 1 !== meeting) return one;
    const marks = Object.entries(one.marks).map(
      ([who, pair]) => [who, { ...pair, understanding: understanding[who] ?? pair.understanding }] as const,
    );
    return { ...one, marks: Object.fromEntries(marks) };
  });

  // The plan may be saved or used again, so it gets the right key too.
  const wording = JSON.stringify([question.text, question.options.map(({ text }) => text)]);
  const answer = question.options.findIndex(({ id }) => id === key);
  const corrected = (step: StoredStep): StoredStep => {
    if (step.kind !== 'ticket' || step.questions === undefined) return step;
    const isIt = (one: (typeof step.questions)[number]) => JSON.stringify([one.text, one.options]) === wording;
    return { ...step, questions: step.questions.map((one) => (isIt(one) ? { ...one, answer } : one)) };
  };

  return withCurrentKeys(
    {
      ...state,
      ...(author && { keyCorrections: [...(state.keyCorrections ?? []), { ...author, meeting }] }),
      term: { ...term, ticketQuestions, ended },
      plan: { ...plan, steps: plan.steps.map(corrected), previous: plan.previous?.map(corrected) ?? null },
      marking: { ...marking, changes: marking.changes + 1 },
    },
    meeting,
  );
}

/** How often a key has been corrected, for each meeting in which one was. */
export function correctionsIn({ ticketQuestions }: Term): Readonly<Record<number, number>> {
  const counts = Object.entries(ticketQuestions).map(
    ([meeting, questions]) => [meeting, questions.reduce((sum, { corrections = 0 }) => sum + corrections, 0)] as const,
  );
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}

/** Marks a meeting's answers by the keys as they are now. A shelf may have been written before one was corrected. */
export function withCurrentKeys(state: ClassState, meeting: number): ClassState {
  const questions = state.term.ticketQuestions[meeting];
  if (questions === undefined) return state;
  const rights = questions.map(rightOptions);
  const marked = (one: Evidence): Evidence =>
    one.source.kind === 'own' ? { ...one, right: rights[one.source.index]?.includes(one.source.option) === true } : one;
  const work = [...workIn(state.portfolio, { meeting })].map(
    ([who, own]) => [who, { ...own, evidence: own.evidence.map(marked) }] as const,
  );
  return { ...state, portfolio: withEntry(state.portfolio, scopeKey({ meeting }), new Map(work)) };
}
