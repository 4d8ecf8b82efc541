/** The exit ticket's answers by student, for the dashboard. They are kept out of the views, which the projector gets too. */
import type { Outline } from '#shared/engine/game/outline.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import type { QuestionSources } from '#shared/learning/questions/question.ts';
import { optionOf } from '../../evidence/evidence.ts';
import type { Student } from '../../base/people.ts';
import type { ClassQuestion, QuizEntry } from '../../base/questions.ts';
import { quizAnswerTo, answeredOrSkippedCount, posedIn, questionIn } from '../../evidence/quiz.ts';
import { ticketOf } from './ticket-quiz.ts';
import type { MeetingsState } from '../types.ts';

/** A row has one of these characters for each column, which keeps a large class's grid small on the wire. */
export const TICKET_CELLS = { right: 'r', wrong: 'w', working: '?', blank: '-' } as const;

/**
 * Each student gets different generated questions, so a column stands for everybody's `nth` question on a concept, counted
 * from 1. `own` is the index of one of the instructor's questions.
 */
type Slot = { readonly concept: Concept; readonly nth: number } | { readonly own: number };

export type TicketColumn = Slot & {
  /** The answers by option for an instructor's question, and otherwise the wrong answers by misconception. */
  readonly tally: Readonly<Partial<Record<string, number>>>;
};

export interface TicketGrid {
  readonly columns: readonly TicketColumn[];
  readonly rows: Readonly<Record<Student, string>>;
}

/** A question that a student was shown. `answer` is null until they have picked an option. */
export interface AskedQuestion {
  readonly question: ClassQuestion;
  readonly answer: string | null;
}

/** `holders`: each student to list, with the pseudonym under which they took the ticket. */
export function ticketGrid(
  protocols: QuestionSources,
  outline: Outline,
  state: MeetingsState,
  holders: ReadonlyMap<Student, Student>,
): TicketGrid {
  const { blueprint, own } = ticketOf(outline, state, '');
  const ownSlots = own.map((_, index) => ({ own: index }));
  const planned = blueprint && slotsOf(blueprint(protocols).map((concept) => ({ concept })));
  const tickets = [...new Set(holders.values())].map((holder) => {
    const quiz = ticketOf(outline, state, holder);
    const posed = posedIn(state, quiz);
    const answers = posed.map((one) => quizAnswerTo(state, quiz, one));
    return { holder, slots: slotsOf(posed), answers, passed: answeredOrSkippedCount(state, quiz) };
  });
  // A ticket from an earlier release has no blueprint, and picks its concepts for each student.
  const generated = [...(planned ?? []), ...tickets.flatMap(({ slots }) => slots.filter((one) => 'concept' in one))];
  const columns = new Map<string, Slot & { tally: Record<string, number> }>(
    [...generated, ...ownSlots].map((slot) => [keyOf(slot), { ...slot, tally: {} }]),
  );
  const order = [...(planned ?? []), ...ownSlots];
  const rows = tickets.map(({ holder, slots, answers, passed }) => {
    const cells = new Map<string, string>();
    for (const [i, answer] of answers.entries()) {
      if (answer === undefined) continue;
      const key = keyOf(slots[i]);
      cells.set(key, answer.right ? TICKET_CELLS.right : TICKET_CELLS.wrong);
      const tally = columns.get(key)?.tally;
      const choice = 'own' in (slots[i] ?? {}) ? optionOf(answer) : answer.misconception;
      if (tally && choice) tally[choice] = (tally[choice] ?? 0) + 1;
    }
    // A phone asks for the first question by itself, so only an answer or a skip shows that a student has begun.
    const next = slots[passed] ?? (planned ? order[passed] : undefined);
    if (passed > 0) cells.set(keyOf(next), TICKET_CELLS.working);
    return [holder, [...columns.keys()].map((key) => cells.get(key) ?? TICKET_CELLS.blank).join('')] as const;
  });
  const byHolder = new Map(rows);
  const listed = [...holders].map(([student, holder]) => [student, byHolder.get(holder) ?? ''] as const);
  return { columns: [...columns.values()], rows: Object.fromEntries(listed) };
}

/** The question in one column of a student's row. Null if they haven't been shown it. */
export function ticketQuestionAt(
  protocols: QuestionSources,
  outline: Outline,
  state: MeetingsState,
  holder: Student,
  column: Slot | undefined,
): AskedQuestion | null {
  const quiz = ticketOf(outline, state, holder);
  const posed = posedIn(state, quiz);
  const asked = posed[slotsOf(posed).findIndex((slot) => keyOf(slot) === keyOf(column))];
  const question = asked && questionIn(protocols, quiz, asked);
  return asked && question ? { question, answer: optionOf(quizAnswerTo(state, quiz, asked)) } : null;
}

function slotsOf(posed: readonly (QuizEntry | { readonly concept: Concept })[]): readonly Slot[] {
  const counts = new Map<Concept, number>();
  return posed.map((one) => {
    if ('own' in one) return { own: one.own };
    const nth = (counts.get(one.concept) ?? 0) + 1;
    counts.set(one.concept, nth);
    return { concept: one.concept, nth };
  });
}

function keyOf(slot: Slot | undefined): string {
  if (slot === undefined) return '';
  return 'own' in slot ? `own ${slot.own}` : `${slot.concept} ${slot.nth}`;
}
