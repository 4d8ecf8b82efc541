/** The exit ticket, and the wrap-up during which it can be finished. `questions/quiz.ts` poses and marks its questions. */
import * as v from 'valibot';
import { allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
import type { StepBase, TicketStep } from '../agenda/agenda.ts';
import { parseQuizId } from '../../evidence/evidence.ts';
import {
  QUESTION_LIMITS,
  type KeyedOwn,
  type QuizEntry,
  type QuizCommand,
  type Quizzes,
} from '../../base/questions.ts';
import { closeTicket, decideQuiz, hasSeenTicket, quizAtStep } from '../../evidence/quiz.ts';
import { ownQuestionSchema, stepSchema, type ActivityRules, type StepRules } from './step-rules.ts';
import { withEntry } from '../../base/collections.ts';
import type { ClassPart, StudentContext } from '../../base/part.ts';
import type { ClassState } from '../../base/class.ts';
import type { ClassDecision } from '../../base/decision.ts';

interface Tickets {
  state: { readonly quizzes: Quizzes };
  studentCommands: QuizCommand;
  events:
    | (QuizEntry & { readonly type: 'posed'; readonly quiz: string })
    /** `index` counts the quiz's questions from 0. */
    | { readonly type: 'skipped'; readonly quiz: string; readonly index: number }
    | {
        readonly type: 'ticket-begun';
        readonly size: number;
        readonly concepts?: readonly Concept[];
        readonly questions?: readonly KeyedOwn[];
      };
}

declare module '../../base/class.ts' {
  interface DeclaredParts {
    ticketPart: Tickets;
  }
}

export const ticketPart: ClassPart<Tickets> = {
  state: { quizzes: new Map() },
  studentCommands: { pose: decideTicket, skip: decideTicket, pick: decideTicket },
  events: {
    posed({ quizzes }, event) {
      const posed = 'own' in event ? { own: event.own } : { concept: event.concept, seed: event.seed };
      const timed = event.at === undefined ? posed : { ...posed, at: event.at };
      return { quizzes: withEntry(quizzes, event.quiz, [...(quizzes.get(event.quiz) ?? []), timed]) };
    },
    skipped({ quizzes }, { quiz, index }) {
      const posed = (quizzes.get(quiz) ?? []).map((one, i): QuizEntry =>
        i === index ? { ...one, skipped: true } : one,
      );
      return { quizzes: withEntry(quizzes, quiz, posed) };
    },
    'ticket-begun'({ term, meeting }, { size, concepts, questions }) {
      const ticketSizes = { ...term.ticketSizes, [meeting]: size };
      const ticketQuestions = { ...term.ticketQuestions, ...(questions && { [meeting]: questions }) };
      const focus = concepts && { ticketConcepts: { ...term.ticketConcepts, [meeting]: concepts } };
      return { term: { ...term, ticketSizes, ticketQuestions, ...focus } };
    },
  },
  trim: ({ quizzes, deleted }) => ({
    quizzes: new Map([...quizzes].filter(([id]) => !deleted.has(parseQuizId(id).who))),
  }),
};

function decideTicket(state: ClassState, command: QuizCommand, from: StudentContext): ClassDecision {
  const { protocols, protocol, holder, now } = from;
  return decideQuiz(protocols, state, quizAtStep(protocol.outline, state, holder, now), command);
}

const answering: ActivityRules = {
  kind: 'ticket',
  open: ({ plan }) => ({ activity: 'ticket', since: plan.since }),
  expected: ({ students }) => [...students.keys()],
  isBegun: (outline, state) => [...state.students.keys()].some((student) => hasSeenTicket(outline, state, student)),
  close: closeTicket,
  answeredBy: ({ type }) => (type === 'pick' ? ['ticket'] : []),
  describe: () => ({ kind: 'ticket' }),
};

export const ticketStepRules: StepRules<TicketStep> = {
  schema: (protocols) =>
    stepSchema('ticket', {
      concepts: v.exactOptional(
        v.pipe(v.array(v.picklist(allConcepts(protocols))), v.maxLength(allConcepts(protocols).length)),
      ),
      questions: v.exactOptional(v.pipe(v.array(ownQuestionSchema(protocols)), v.maxLength(QUESTION_LIMITS.inTicket))),
    }),
  activity: answering,
  // Don't repeat the questions, whose answers the students have seen, or the concepts, which were specific to that meeting.
  repeat: ({ questions: _asked, concepts: _covered, ...step }) => step,
};

export const endStepRules: StepRules<StepBase<'end'>> = {
  schema: () => stepSchema('end', {}),
  // The wrap-up's first slide lets students finish the ticket. The second shows the key points.
  slides: () => 2,
  // The ticket was closed when the class left it, but the instructor can still say whether it counts.
  activity: {
    ...answering,
    open: ({ meeting, term }) => (meeting in term.ticketSizes ? { activity: 'ticket', since: null } : null),
    close: () => [],
  },
};
