/** A vote on the instructor's own question, and a discussion of moments from the games. `decide/discussion.ts` runs both. */
import type { StepBase, VoteStep } from '../model/plan.ts';
import { keyedOwn, withoutKey } from '../model/questions.ts';
import { currentDiscussion, wasRevealed } from '../state/discussion.ts';
import { ownQuestion, stepSchema, type ActivityRules, type StepRules } from './step-rules.ts';
import { electorate, isInMarks, leaveVote, openVote } from '../marks/vote-marks.ts';

const voting: ActivityRules = {
  kind: 'vote',
  open: openVote,
  expected(state) {
    const asked = currentDiscussion(state);
    // Voters are credited when the vote ends, so until then everyone would seem to have missed it.
    return asked !== null && (wasRevealed(asked) || isInMarks(state, asked)) ? electorate(state) : [];
  },
  close: (_outline, state, now) => leaveVote(state, now),
  answeredBy: (command) => (command.type === 'vote' ? [`vote ${command.discussion}`] : []),
  describe(_protocols, { discussions }, { activity }) {
    const asked = discussions[Number(activity.split(' ')[1]) - 1];
    // Students read this too, and the class may yet return to a question that it left unanswered.
    return {
      kind: 'vote',
      question: asked ? (wasRevealed(asked) ? asked.question : withoutKey(asked.question)) : null,
    };
  },
};

export const discuss: StepRules<StepBase<'discuss'>> = { schema: () => stepSchema('discuss', {}), activity: voting };

export const vote: StepRules<VoteStep> = {
  schema: (protocols) => stepSchema('vote', { question: ownQuestion(protocols) }),
  // Votes belong to the wording that students saw. After the first, an edit can only correct the key, until it is revealed.
  enter: (outline, state, step) => {
    const question = keyedOwn(outline, step.question);
    const open = currentDiscussion(state);
    if (JSON.stringify(open?.question) === JSON.stringify(question)) return [];
    if (open === null || open.first.size + open.second.size === 0)
      return [{ type: 'discussion-opened', question, origin: null }];
    const isSameWording = JSON.stringify(withoutKey(open.question)) === JSON.stringify(withoutKey(question));
    return isSameWording && open.stage !== 'revealed' && !open.seen ? [{ type: 'vote-corrected', question }] : [];
  },
  activity: voting,
  repeat: () => null,
};
