/** The exit ticket. `questions/quiz.ts` poses and marks its questions, as it does for homework. */
import * as v from 'valibot';
import type { TicketStep } from '../model/plan.ts';
import { QUESTION_LIMITS } from '../model/questions.ts';
import { closeTicket } from '../questions/quiz.ts';
import { ownQuestion, stepSchema, type StepRules } from './step-rules.ts';

export const ticket: StepRules<TicketStep> = {
  schema: (protocols) =>
    stepSchema('ticket', {
      questions: v.exactOptional(v.pipe(v.array(ownQuestion(protocols)), v.maxLength(QUESTION_LIMITS.inTicket))),
    }),
  leave: closeTicket,
  // The students have seen the answers.
  repeat: ({ questions: _asked, ...step }) => step,
};
