/** A vote on the instructor's own question. */
import { ownQuestion, type OwnQuestion } from '../own-question.ts';
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';

export interface VoteStep extends StepBase<'vote'> {
  readonly question: OwnQuestion;
}

export const vote: StepRules<VoteStep> = {
  schema: stepSchema('vote', { question: ownQuestion }),
  repeat: () => null,
};
