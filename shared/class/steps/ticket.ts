/** The exit ticket. `quiz.ts` poses and marks its questions, as it does for homework. */
import * as v from 'valibot';
import { ownQuestion, QUESTION_LIMITS, type OwnQuestion } from '../own-question.ts';
import { closeTicket } from '../quiz.ts';
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';

export interface TicketStep extends StepBase<'ticket'> {
  /** The instructor's own questions, which are asked after the generated ones. */
  readonly questions?: readonly OwnQuestion[];
}

export const ticket: StepRules<TicketStep> = {
  schema: stepSchema('ticket', {
    questions: v.exactOptional(v.pipe(v.array(ownQuestion), v.maxLength(QUESTION_LIMITS.inTicket))),
  }),
  leave: closeTicket,
  // The students have seen the answers.
  repeat: ({ questions: _asked, ...step }) => step,
};
