/** Vote, talk, vote again and reveal: the presses that a discussion shares with an instructor's own question. */
import type { DiscussionStage } from '#shared/class/meetings/discussion/discussion.ts';
import type { StepKind } from '#shared/class/meetings/agenda/agenda.ts';
import { stageAfter } from '#shared/class/meetings/discussion/open-discussion.ts';
import { m } from '#messages';
import type { StepContext, StepAction } from './step-views.ts';

type At = Pick<StepContext<StepKind>, 'model' | 'view'>;

const STAGE_NAMES: Readonly<Record<DiscussionStage, () => string>> = {
  'first-vote': m.discuss_first_vote,
  talk: m.discuss_next_talk,
  'second-vote': m.discuss_next_vote,
  revealed: m.discuss_next_reveal,
};

function pressFor(discussion: number, stage: DiscussionStage): StepAction {
  return { name: STAGE_NAMES[stage](), command: { type: 'advance-discussion', discussion, stage } };
}

function next({ view: { discussion } }: At): StepAction | null {
  const stage = discussion && stageAfter(discussion.stage);
  if (discussion === null || stage === null) return null;
  const hint = stage === 'second-vote' ? m.discuss_next_vote_hint() : '';
  return { ...pressFor(discussion.number, stage), hint };
}

function back({ view: { discussion } }: At): StepAction | null {
  if (!discussion?.previous) return null;
  const warning = discussion.stage === 'revealed' ? m.discuss_seen() : '';
  return { ...pressFor(discussion.number, discussion.previous), warning };
}

export const votingActions = { next, back };
