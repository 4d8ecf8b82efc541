/** Corrects the key of an instructor's question in an exit ticket or homework, and marks everybody's answers to it again. */
import { withEntry } from '../collections.ts';
import type { Correction, KeyCorrected } from '../model/events.ts';
import { scopeKey, workIn, type Evidence, type Scope } from '../model/evidence.ts';
import type { StoredStep } from '../model/plan.ts';
import { rightOptions, type KeyedOwn } from '../model/questions.ts';
import type { ClassState } from '../model/state.ts';
import { sittingOf } from './sittings.ts';
import type { OwnQuestion } from '../model/questions.ts';

/** The options that count as right after a correction, beginning with the key. */
export function correctedOptions(
  question: KeyedOwn,
  { key, keep }: Pick<Correction, 'key' | 'keep'>,
): readonly string[] {
  return [...new Set([key, ...(keep ? rightOptions(question) : [])])];
}

/** The instructor's questions in a homework, or in a meeting's ticket once somebody has begun it. */
export function ownQuestionsIn(state: ClassState, scope: Scope): readonly KeyedOwn[] {
  if ('meeting' in scope) return state.term.ticketQuestions[scope.meeting] ?? [];
  const assignment = state.assignments[scope.assignment - 1];
  return assignment !== undefined && 'task' in assignment ? (assignment.questions ?? []) : [];
}

export function evolveKeys(state: ClassState, event: KeyCorrected): ClassState {
  const before = ownQuestionsIn(state, event);
  const question = before[event.question];
  if (question === undefined) return state;
  const alsoRight = correctedOptions(question, event).slice(1);
  const rekeyed = { ...question, key: event.key, alsoRight, corrections: (question.corrections ?? 0) + 1 };
  const questions = before.with(event.question, rekeyed);
  const changes =
    'meeting' in event
      ? rekeyTicket(state, event, question, questions)
      : { assignments: state.assignments.map((one, i) => (i + 1 === event.assignment ? { ...one, questions } : one)) };
  const marking = { ...state.marking, changes: state.marking.changes + 1 };
  const column = 'meeting' in event ? `meeting_${event.meeting}` : `homework_${event.assignment}`;
  const signed = event.author && { keyCorrections: [...(state.keyCorrections ?? []), { ...event.author, column }] };
  return withCurrentKeys({ ...state, ...changes, ...signed, marking }, event);
}

function rekeyTicket(
  state: ClassState,
  { meeting, key, understanding = {} }: Extract<KeyCorrected, { meeting: number }>,
  question: KeyedOwn,
  questions: readonly KeyedOwn[],
): Pick<ClassState, 'term' | 'plan' | 'plans' | 'planEdits'> {
  const { term, plan, plans } = state;
  const ticketQuestions = { ...term.ticketQuestions, [meeting]: questions };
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
    if (!('questions' in step)) return step;
    const isIt = (one: OwnQuestion) => JSON.stringify([one.text, one.options]) === wording;
    return { ...step, questions: step.questions.map((one) => (isIt(one) ? { ...one, answer } : one)) };
  };

  const held = sittingOf(state, meeting).meeting;
  const past = plans?.get(held);
  return {
    term: { ...term, ticketQuestions, ended },
    plan: { ...plan, steps: plan.steps.map(corrected), previous: plan.previous?.map(corrected) ?? null },
    ...(past && { plans: withEntry(plans, held, past.map(corrected)), planEdits: (state.planEdits ?? 0) + 1 }),
  };
}

/** How often a key has been corrected, for each meeting in which one was. */
export function correctionsIn(state: ClassState): Readonly<Record<number, number>> {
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
export function withCurrentKeys(state: ClassState, scope: Scope): ClassState {
  const questions = ownQuestionsIn(state, scope);
  if (questions.length === 0) return state;
  const rights = questions.map(rightOptions);
  const marked = (one: Evidence): Evidence =>
    one.source.kind === 'own' ? { ...one, right: rights[one.source.index]?.includes(one.source.option) === true } : one;
  const work = [...workIn(state.portfolio, scope)].map(
    ([who, own]) => [who, { ...own, evidence: own.evidence.map(marked) }] as const,
  );
  return { ...state, portfolio: withEntry(state.portfolio, scopeKey(scope), new Map(work)) };
}
