/** A vote on the instructor's own question, and a discussion of moments from the games or of a concept. */
import * as v from 'valibot';
import { wholeNumber } from '#shared/engine/game/schemas.ts';
import { allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
import {
  AGENDA_LIMITS,
  momentsOfStep,
  namedConcept,
  stepId,
  type DiscussStep,
  type VoteStep,
} from '../agenda/agenda.ts';
import { questionOnConcept } from '../discussion/concept-question.ts';
import { discussionWithReasons } from '../discussion/reason-views.ts';
import { keyOwnQuestion, withoutKey } from '../../base/questions.ts';
import {
  currentDiscussion,
  discussionsOfMeeting,
  discussionsOfStep,
  filmView,
  highlightedMoment,
  isDiscussStep,
  isVotingStep,
  momentId,
  votingRoundOf,
  stageAfter,
  stageBefore,
  talliesIn,
  wasRevealed,
} from '../discussion/open-discussion.ts';
import {
  momentSchema,
  ownQuestionSchema,
  stepSchema,
  type ActivityRules,
  type StepRules,
  type QuestionPick,
} from './step-rules.ts';
import { expectedVoters, isVoteInMarks, leaveVote, voteActivityOf, revealVote } from './vote-marks.ts';
import { withEntry, without } from '../../base/collections.ts';
import type { OfType } from '../../base/part.ts';
import type {
  MeetingsContext,
  MeetingsDecision,
  MeetingsPart,
  MeetingsState,
  MeetingsCommand,
  MeetingsEvent,
} from '../types.ts';
import { done, refuse } from '../../base/decision.ts';
import type { Discussion } from '../discussion/discussion.ts';
import type { DiscussionDeclaration } from './types.ts';

export const discussionPart: MeetingsPart<DiscussionDeclaration> = {
  state: { discussions: [] },
  commands: {
    discuss: openQuestion,
    'open-moment': openQuestion,
    'show-shortlist'(state, command, context) {
      if (!isDiscussStep(state)) return refuse('no-discussion');
      const discussion = currentDiscussion(state);
      const { after, moment = discussion && momentId(discussion) } = command;
      const isShown = discussion === null && highlightedMoment(state) === moment;
      return isShown || (discussion?.number ?? 0) !== after
        ? done()
        : done(...leaveVote(state, context.now), { type: 'shortlist-shown', moment });
    },
    'show-shot'(state, { discussion: number, shot }, context) {
      if (!isDiscussStep(state)) return refuse('no-discussion');
      const discussion = currentDiscussion(state);
      const film = discussion?.number === number ? filmView(state, discussion) : null;
      const isNew = film !== null && film.shot !== shot && (shot === null || shot in film.shots);
      const opensVote = shot === null && discussion?.stage === 'first-vote';
      return isNew ? done({ type: 'shot-shown', shot, ...(opensVote && { since: context.now }) }) : done();
    },
    'take-reasons'(state, { discussion: number, on }) {
      if (!isVotingStep(state)) return refuse('no-discussion');
      const isNew = currentDiscussion(state)?.number === number && on !== (discussionWithReasons(state) !== null);
      return isNew ? done({ type: 'reasons-taken', on }) : done();
    },
    'advance-discussion'(state, { discussion: number, stage, skip }, context) {
      if (!isVotingStep(state)) return refuse('no-discussion');
      const discussion = currentDiscussion(state);
      if (discussion?.number !== number) return done();
      const ahead = skip === true && discussion.stage === 'first-vote' ? 'revealed' : stageAfter(discussion.stage);
      if (stage !== ahead && stage !== stageBefore(discussion)) return done();
      return done(
        { type: 'discussion-advanced', stage },
        ...(stage === 'revealed' ? revealVote(state, discussion, context.now) : []),
      );
    },
  },
  studentCommands: {
    vote(state, vote, { by: student }) {
      const { discussion: number, option } = vote;
      const discussion = currentDiscussion(state);
      const round = discussion?.number === number ? votingRoundOf(discussion.stage) : null;
      if (discussion === null || round === null || (vote.round ?? round) !== round) return refuse('vote-closed');
      if (!discussion.question.options.some(({ id }) => id === option)) return refuse('no-such-option');
      const isSame = discussion[round].get(student) === option;
      return isSame ? done() : done({ type: 'discussion-voted', student, option });
    },
  },
  events: {
    'discussion-opened'({ discussions, sitting, agenda }, { question, origin, film, table, since }) {
      const opened: Discussion = {
        number: discussions.length + 1,
        meeting: sitting,
        step: stepId(agenda),
        question,
        origin,
        ...(table && { table }),
        ...(since !== undefined && { since }),
        stage: 'first-vote',
        first: new Map(),
        second: new Map(),
      };
      return { discussions: [...discussions, film === undefined ? opened : { ...opened, film, shot: 0 }] };
    },
    'discussion-resumed': (state, { discussion, since }) => ({ discussions: resumed(state, discussion, since) }),
    'shortlist-shown': (state, { moment }) => ({
      highlight: { meeting: state.sitting, step: stepId(state.agenda), moment },
      discussions: resumed(state, 0),
    }),
    'vote-corrected': (state, { question }) => withCurrent(state, () => ({ question })),
    'reasons-taken': (state, { on }) => withCurrent(state, () => ({ takesReasons: on })),
    'shot-shown': (state, { shot, since }) =>
      withCurrent(state, () => ({ shot, ...(since !== undefined && { since }) })),
    'discussion-advanced': (state, event) =>
      withCurrent(state, ({ stage, film, skipped = false }) => {
        const skips = stage === 'first-vote' && event.stage === 'revealed';
        return {
          stage: event.stage,
          ...(film !== undefined && { shot: null }),
          ...(skips !== skipped && { skipped: skips }),
          ...(stage === 'revealed' && { seen: true }),
        };
      }),
    'discussion-voted': (state, { student, option }) =>
      withCurrent(state, (discussion) => {
        const round = votingRoundOf(discussion.stage) ?? 'first';
        return { [round]: withEntry(discussion[round], student, option) };
      }),
  },
  follows: {
    // Starting afresh forgets the current meeting's questions, which are the last ones.
    stepped: ({ discussions, sitting }, { afresh }) =>
      afresh ? { discussions: discussions.filter((one) => one.meeting !== sitting) } : {},
    'meeting-ended': (state, { tallies }) => ({ tallies: talliesIn(state, tallies) }),
    deleted: ({ discussions }, { who }) => ({
      discussions: discussions.map(({ first, second, origin, ...rest }) => ({
        ...rest,
        first: without(first, who),
        second: without(second, who),
        origin: origin && { ...origin, students: origin.students.filter((one) => !who.includes(one)) },
      })),
    }),
  },
  trim({ discussions, sitting }) {
    const none = new Map<string, string>();
    return {
      discussions: discussions.map((one) => (one.meeting < sitting ? { ...one, first: none, second: none } : one)),
    };
  },
};

function questionPick(
  state: MeetingsState,
  command: OfType<MeetingsCommand, 'discuss' | 'open-moment'>,
): QuestionPick | null {
  const open = currentDiscussion(state)?.number ?? 0;
  if (command.type === 'open-moment') return open === 0 ? 'highlighted' : null;
  return open === command.after ? 'best' : null;
}

export function openDiscussion({ discussed, now: since }: MeetingsContext): readonly MeetingsEvent[] {
  if (discussed === undefined) return [];
  return [
    'resume' in discussed
      ? { type: 'discussion-resumed', discussion: discussed.resume, since }
      : { type: 'discussion-opened', ...discussed, since },
  ];
}

function openQuestion(
  state: MeetingsState,
  command: OfType<MeetingsCommand, 'discuss' | 'open-moment'>,
  context: MeetingsContext,
): MeetingsDecision {
  if (!isDiscussStep(state)) return refuse('no-discussion');
  if (questionPick(state, command) === null) return done();
  const step = state.agenda.steps[state.agenda.at];
  const concept = command.type === 'open-moment' ? namedConcept(step) : undefined;
  if (concept !== undefined) return done(...openConcept(state, concept, context));
  const opened = openDiscussion(context);
  const skipsFilm = 'ask' in command || (command.type === 'discuss' && momentsOfStep(step).length > 0);
  const asked = skipsFilm ? [{ type: 'shot-shown', shot: null } as const] : [];
  return opened.length === 0 ? done() : done(...leaveVote(state, context.now), ...opened, ...asked);
}

/** The step draws once for each concept. A question that has votes stays open, even if the concept has been changed since. */
function openConcept(
  state: MeetingsState,
  concept: Concept,
  { protocols, now: since }: MeetingsContext,
): readonly MeetingsEvent[] {
  const open = currentDiscussion(state);
  const drawn = discussionsOfStep(state).find(
    ({ question, origin }) => origin === null && question.concept === concept,
  );
  if (open !== null && (open === drawn || hasVotes(open))) return [];
  if (drawn !== undefined) return [{ type: 'discussion-resumed', discussion: drawn.number, since }];
  return [{ type: 'discussion-opened', question: questionOnConcept(protocols, state, concept), origin: null, since }];
}

const hasVotes = ({ first, second }: Discussion): boolean => first.size + second.size > 0;

/** Sets the step's questions aside, except the one with this number. */
function resumed(state: MeetingsState, number: number, since?: number): readonly Discussion[] {
  const own = discussionsOfStep(state);
  return state.discussions.map((one) =>
    own.includes(one) ? { ...one, ...(since !== undefined && { since }), aside: one.number !== number } : one,
  );
}

function withCurrent(
  state: MeetingsState,
  change: (current: Discussion) => Partial<Discussion>,
): Partial<MeetingsState> {
  const current = currentDiscussion(state) ?? state.discussions.at(-1);
  return current ? { discussions: state.discussions.with(current.number - 1, { ...current, ...change(current) }) } : {};
}

const voting: ActivityRules = {
  kind: 'vote',
  open: voteActivityOf,
  expected(state) {
    const asked = currentDiscussion(state);
    // Voters are credited when the vote ends, so until then everyone would seem to have missed it.
    return asked !== null && (wasRevealed(asked) || isVoteInMarks(state, asked)) ? expectedVoters(state) : [];
  },
  isBegun: (_outline, state) => discussionsOfMeeting(state).some(hasVotes),
  close: (_outline, state, now) => leaveVote(state, now),
  answeredBy: (command) => (command.type === 'vote' ? [`vote ${command.discussion}`] : []),
  describe(_protocols, { discussions }, { activity }) {
    const asked = discussions[Number(activity.split(' ')[1]) - 1];
    // Students read this too, so omit the key of an unrevealed question, to which the class may yet return.
    return {
      kind: 'vote',
      question: asked ? (wasRevealed(asked) ? asked.question : withoutKey(asked.question)) : null,
    };
  },
};

const reasons = v.exactOptional(v.literal(true));
const loan = v.strictObject({ step: v.pipe(v.string(), v.maxLength(AGENDA_LIMITS.id)), minutes: wholeNumber });

export const discussStepRules: StepRules<DiscussStep> = {
  schema: (protocols) =>
    stepSchema('discuss', {
      concept: v.exactOptional(v.picklist(allConcepts(protocols))),
      moments: v.exactOptional(v.pipe(v.array(momentSchema), v.minLength(1), v.maxLength(AGENDA_LIMITS.moments))),
      borrowed: v.exactOptional(v.pipe(v.array(loan), v.maxLength(AGENDA_LIMITS.steps))),
      reasons,
    }),
  // As a meeting's first step, it waits for `open-moment`, because the agenda may still be in preparation.
  enter: (state, { concept }, context) =>
    concept === undefined || state.agenda.since === null ? [] : openConcept(state, concept, context),
  activity: voting,
  questionPick,
  // A concept was chosen for what the class needed that week.
  repeat: (step) => (step.concept === undefined ? step : null),
};

export const voteStepRules: StepRules<VoteStep> = {
  schema: (protocols) => stepSchema('vote', { question: ownQuestionSchema(protocols), reasons }),
  // Votes belong to the wording that students saw. After the first vote, an edit can only correct the key, until it is revealed.
  enter: (state, step, { protocol }) => {
    const question = keyOwnQuestion(protocol.outline, step.question);
    const open = currentDiscussion(state);
    if (JSON.stringify(open?.question) === JSON.stringify(question)) return [];
    if (open === null || !hasVotes(open)) return [{ type: 'discussion-opened', question, origin: null }];
    const isSameWording = JSON.stringify(withoutKey(open.question)) === JSON.stringify(withoutKey(question));
    return isSameWording && open.stage !== 'revealed' && !open.seen ? [{ type: 'vote-corrected', question }] : [];
  },
  activity: voting,
  repeat: () => null,
};
