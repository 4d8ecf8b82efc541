/** A vote on the instructor's own question. `discussion.ts` runs it. */
import { keyedOwn, withoutKey } from '../class-question.ts';
import { currentDiscussion } from '../discussion.ts';
import { ownQuestion, type OwnQuestion } from '../own-question.ts';
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';

export interface VoteStep extends StepBase<'vote'> {
  readonly question: OwnQuestion;
}

export const vote: StepRules<VoteStep> = {
  schema: stepSchema('vote', { question: ownQuestion }),
  // Votes belong to the wording that students saw. After the first, an edit can only correct the key, until it is revealed.
  enter: (state, step) => {
    const question = keyedOwn(step.question, state.settings.room);
    const open = currentDiscussion(state);
    if (JSON.stringify(open?.question) === JSON.stringify(question)) return [];
    if (open === null || open.first.size + open.second.size === 0)
      return [{ type: 'discussion-opened', question, origin: null }];
    const isSameWording = JSON.stringify(withoutKey(open.question)) === JSON.stringify(withoutKey(question));
    return isSameWording && open.stage !== 'revealed' && !open.seen ? [{ type: 'vote-corrected', question }] : [];
  },
  repeat: () => null,
};
