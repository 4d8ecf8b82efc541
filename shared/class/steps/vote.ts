/** A vote on the instructor's own question. `discussion.ts` runs it. */
import { keyedOwn } from '../class-question.ts';
import { currentDiscussion } from '../discussion.ts';
import { ownQuestion, type OwnQuestion } from '../own-question.ts';
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';

export interface VoteStep extends StepBase<'vote'> {
  readonly question: OwnQuestion;
}

export const vote: StepRules<VoteStep> = {
  schema: stepSchema('vote', { question: ownQuestion }),
  // An edit replaces the question only until the first vote, because votes belong to the wording that students saw.
  enter: (state, step) => {
    const question = keyedOwn(step.question, state.settings.room);
    const open = currentDiscussion(state);
    const hasVotes = open !== null && open.first.size + open.second.size > 0;
    const isKept = hasVotes || JSON.stringify(open?.question) === JSON.stringify(question);
    return isKept ? [] : [{ type: 'discussion-opened', question, origin: null }];
  },
  repeat: () => null,
};
