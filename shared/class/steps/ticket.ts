/** The exit ticket, and the wrap-up that it runs on into. `questions/quiz.ts` poses and marks its questions, as it does for homework. */
import * as v from 'valibot';
import { allConcepts } from '../../learning/questions/concepts.ts';
import type { StepBase, TicketStep } from '../model/plan.ts';
import { QUESTION_LIMITS } from '../model/questions.ts';
import { closeTicket } from '../questions/quiz.ts';
import { ownQuestion, stepSchema, type ActivityRules, type StepRules } from './step-rules.ts';

const answering: ActivityRules = {
  kind: 'ticket',
  open: ({ plan }) => ({ activity: 'ticket', since: plan.since }),
  expected: ({ students }) => [...students.keys()],
  close: closeTicket,
  answeredBy: ({ type }) => (type === 'pick' ? ['ticket'] : []),
  describe: () => ({ kind: 'ticket' }),
};

export const ticket: StepRules<TicketStep> = {
  schema: (protocols) =>
    stepSchema('ticket', {
      concepts: v.exactOptional(
        v.pipe(v.array(v.picklist(allConcepts(protocols))), v.maxLength(allConcepts(protocols).length)),
      ),
      questions: v.exactOptional(v.pipe(v.array(ownQuestion(protocols)), v.maxLength(QUESTION_LIMITS.inTicket))),
    }),
  activity: answering,
  // The students have seen the answers, and the concepts were that meeting's.
  repeat: ({ questions: _asked, concepts: _covered, ...step }) => step,
};

export const end: StepRules<StepBase<'end'>> = {
  schema: () => stepSchema('end', {}),
  // Its first slide lets students finish the ticket, and its second shows the key points regardless.
  slides: () => 2,
  // The ticket was closed when the class left it, but the instructor can still say whether it counts.
  activity: {
    ...answering,
    open: ({ meeting, term }) => (meeting in term.ticketSizes ? { activity: 'ticket', since: null } : null),
    close: () => [],
  },
};
