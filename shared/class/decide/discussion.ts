/** Decides the instructor's commands in a discussion, and the students' votes. */
import { leaveVote, revealVote } from '../marks/vote-marks.ts';
import type { ClassCommand, DiscussionCommand, Vote } from '../model/commands.ts';
import { done, refuse, type ClassDecision, type DecisionContext } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import type { Student } from '../model/people.ts';
import type { ClassState } from '../model/state.ts';
import {
  currentDiscussion,
  filmView,
  highlightedMoment,
  isDiscussStep,
  isVotingStep,
  momentId,
  roundOf,
  stageAfter,
  stageBefore,
} from '../state/discussion.ts';

/** Whether the command opens a question, so that the host has to find a subject first. */
export function wantsSubject(state: ClassState, command: ClassCommand): boolean {
  const open = isDiscussStep(state) ? (currentDiscussion(state)?.number ?? 0) : null;
  return command.type === 'open-moment' ? open === 0 : command.type === 'discuss' && open === command.after;
}

export function opening({ subject, now: since }: DecisionContext): readonly ClassEvent[] {
  if (subject === undefined) return [];
  return [
    'resume' in subject
      ? { type: 'discussion-resumed', discussion: subject.resume, since }
      : { type: 'discussion-opened', ...subject, since },
  ];
}

export function decideDiscussion(
  state: ClassState,
  command: DiscussionCommand,
  context: DecisionContext,
): ClassDecision {
  if (!(command.type === 'advance-discussion' ? isVotingStep : isDiscussStep)(state)) return refuse('no-discussion');
  const discussion = currentDiscussion(state);
  switch (command.type) {
    case 'discuss':
    case 'open-moment': {
      const opened = wantsSubject(state, command) ? opening(context) : [];
      const asked = 'ask' in command ? [{ type: 'shot-shown', shot: null } as const] : [];
      return opened.length === 0 ? done() : done(...leaveVote(state, context.now), ...opened, ...asked);
    }
    case 'show-shortlist': {
      const { after, moment = discussion && momentId(discussion) } = command;
      const isShown = discussion === null && highlightedMoment(state) === moment;
      return isShown || (discussion?.number ?? 0) !== after
        ? done()
        : done(...leaveVote(state, context.now), { type: 'shortlist-shown', moment });
    }
    case 'show-shot': {
      const { shot } = command;
      const film = discussion?.number === command.discussion ? filmView(state, discussion) : null;
      const isNew = film !== null && film.shot !== shot && (shot === null || shot in film.shots);
      const opensVote = shot === null && discussion?.stage === 'first-vote';
      return isNew ? done({ type: 'shot-shown', shot, ...(opensVote && { since: context.now }) }) : done();
    }
    case 'advance-discussion': {
      if (discussion?.number !== command.discussion) return done();
      const { stage, skip } = command;
      const ahead = skip === true && discussion.stage === 'first-vote' ? 'revealed' : stageAfter(discussion.stage);
      if (stage !== ahead && stage !== stageBefore(discussion)) return done();
      return done(
        { type: 'discussion-advanced', stage },
        ...(stage === 'revealed' ? revealVote(state, discussion, context.now) : []),
      );
    }
  }
}

export function decideVote(state: ClassState, vote: Vote, student: Student): ClassDecision {
  const { discussion: number, option } = vote;
  const discussion = currentDiscussion(state);
  const round = discussion?.number === number ? roundOf(discussion.stage) : null;
  if (discussion === null || round === null || (vote.round ?? round) !== round)
    return { ok: false, code: 'vote-closed' };
  if (!discussion.question.options.some(({ id }) => id === option)) return { ok: false, code: 'no-such-option' };
  const isSame = discussion[round].get(student) === option;
  return { ok: true, events: isSame ? [] : [{ type: 'discussion-voted', student, option }] };
}
