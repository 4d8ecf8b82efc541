/** How far the class has got with the exit ticket, for the dashboard. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { conceptsOf, type Concept, type Misconception } from '#shared/learning/questions/concepts.ts';
import { memo } from '../../base/collections.ts';
import { workIn } from '../../evidence/evidence.ts';
import type { Student } from '../../base/people.ts';
import { ownResults, ticketContents, type OwnQuestionResult } from './ticket-contents.ts';
import { isFinishing, ticketOf } from './ticket-quiz.ts';
import { answersTo, answeredOrSkippedCount } from '../../evidence/quiz.ts';
import type { MeetingsState } from '../types.ts';

export interface TicketView {
  /** How many students are in the meeting, and how many of them have answered or skipped every question. */
  readonly students: number;
  readonly finished: number;
  /** How many have been shown a question, but have not finished. */
  readonly finishing: number;
  /** Somebody has answered, so changes to the agenda no longer affect the ticket. */
  readonly fixed: boolean;
  readonly own: readonly OwnQuestionResult[];
  /** The concepts with wrong answers, most missed first, each with its commonest misconception. */
  readonly revisit: readonly {
    readonly concept: Concept;
    readonly answered: number;
    readonly wrong: number;
    readonly misconception: Misconception | null;
  }[];
}

const TICKETS = memo<TicketView>();

/** `holders`: for each student in the meeting, the pseudonym under which they take the ticket. */
export function ticketView(outline: Outline, state: MeetingsState, holders: readonly Student[]): TicketView {
  const { portfolio, sitting, settings, term } = state;
  return TICKETS(
    [
      holders,
      // Every marked game changes the work, but it holds no answers to a ticket before a question has been posed.
      state.quizzes.size > 0 && workIn(portfolio, { meeting: sitting }),
      settings,
      ticketContents(outline, state),
      state.quizzes,
      term.counted,
    ],
    () => countTickets(outline, state, holders),
  );
}

function countTickets(outline: Outline, state: MeetingsState, holders: readonly Student[]): TicketView {
  const tickets = holders.map((who) => ticketOf(outline, state, who));
  const all = tickets.flatMap((quiz) => answersTo(state, quiz));
  const revisit = conceptsOf(outline).map((concept) => {
    const answers = all.filter((one) => one.concept === concept);
    const beliefs = answers.flatMap(({ misconception }) => misconception ?? []);
    const count = (belief: Misconception): number => beliefs.filter((one) => one === belief).length;
    const [misconception = null] = [...new Set(beliefs)].sort((a, b) => count(b) - count(a));
    return { concept, answered: answers.length, wrong: answers.filter(({ right }) => !right).length, misconception };
  });
  const { size, own, fixed } = ticketContents(outline, state);
  const unfinished = tickets.filter((ticket) => answeredOrSkippedCount(state, ticket) < size);
  return {
    students: tickets.length,
    finished: tickets.length - unfinished.length,
    finishing: unfinished.filter((ticket) => isFinishing(outline, state, ticket)).length,
    fixed,
    own: ownResults(own, all),
    revisit: revisit.filter(({ wrong }) => wrong > 0).toSorted((a, b) => b.wrong - a.wrong),
  };
}
