/** A meeting's discussions: which one is open, and how far it has got. */
import { memo, withEntry } from '../../base/collections.ts';
import {
  STAGES,
  type Discussion,
  type DiscussionStage,
  type FilmView,
  type DiscussedQuestion,
  type Tallies,
  type Votes,
  type VoteTally,
} from './discussion.ts';
import { stepId, type GameMoment } from '../agenda/agenda.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { currentTraits } from '../agenda/step-traits.ts';
import type { ClassQuestion } from '../../base/questions.ts';
import type { MeetingsState } from '../types.ts';

/** A step with a concept has a shortlist too. */
export function isDiscussStep({ agenda }: MeetingsState): boolean {
  const { votes } = currentTraits(agenda);
  return votes === 'shortlist' || votes === 'concept';
}

export const isVotingStep = ({ agenda }: MeetingsState): boolean => currentTraits(agenda).votes !== null;

export function discussionsOfMeeting({ discussions, sitting }: MeetingsState): readonly Discussion[] {
  return discussions.filter((discussion) => discussion.meeting === sitting);
}

const TALLIES = memo<VoteTally>();

/** The wrong option with the most votes in both rounds together. Null if nobody chose one. */
export function commonestWrongOption(outcome: {
  question: ClassQuestion;
  first: VoteTally;
  second: VoteTally;
}): string | null {
  const { question, first, second } = outcome;
  const votesFor = (id: string): number => (first[id] ?? 0) + (second[id] ?? 0);
  const wrong = question.options.map(({ id }) => id).filter((id) => id !== question.key && votesFor(id) > 0);
  return wrong.toSorted((a, b) => votesFor(b) - votesFor(a))[0] ?? null;
}

export function tallyVotes(votes: Votes): VoteTally {
  return TALLIES([votes], () => {
    const tally: Record<string, number> = {};
    for (const option of votes.values()) tally[option] = (tally[option] ?? 0) + 1;
    return tally;
  });
}

/** The current sitting's tallies, by the number of the question. */
export function sittingTallies(state: MeetingsState): Readonly<Record<number, Tallies>> {
  return Object.fromEntries(
    discussionsOfMeeting(state).map(({ number, first, second }) => [
      number,
      { first: tallyVotes(first), second: tallyVotes(second) },
    ]),
  );
}

/** The tallies of all sittings. */
export function talliesIn(state: MeetingsState, current = sittingTallies(state)): ReadonlyMap<number, Tallies> {
  return Object.entries(current).reduce(
    (all, [number, tallies]) => withEntry(all, Number(number), tallies),
    state.tallies ?? new Map<number, Tallies>(),
  );
}

/** The questions that have been opened at the current step. They are there again, with their votes, when the class returns. */
export function discussionsOfStep(state: MeetingsState): readonly Discussion[] {
  const id = stepId(state.agenda);
  return isVotingStep(state) ? discussionsOfMeeting(state).filter(({ step }) => step === id) : [];
}

/** A discussion lasts until the next one opens, the instructor returns to the shortlist, or the class leaves the step. */
export function currentDiscussion(state: MeetingsState): Discussion | null {
  return discussionsOfStep(state).findLast(({ aside }) => aside !== true) ?? null;
}

/** Whether the open question's answer is still hidden. At the shortlist: whether that of any question opened at this step is. */
export function isAnswerSecret(state: MeetingsState): boolean {
  const current = currentDiscussion(state);
  return (current === null ? discussionsOfStep(state) : [current]).some(({ stage }) => stage !== 'revealed');
}

export const wasRevealed = ({ stage, seen }: Discussion): boolean => stage === 'revealed' || seen === true;

export function stageBefore({ stage, skipped }: Discussion): DiscussionStage | null {
  return stage === 'revealed' && skipped === true ? 'first-vote' : (STAGES[STAGES.indexOf(stage) - 1] ?? null);
}

export function filmView({ games }: MeetingsState, { film, origin, stage, shot = null }: Discussion): FilmView | null {
  const shots = stage === 'first-vote' ? film?.before : stage === 'revealed' ? film?.after : undefined;
  if (shots === undefined || origin === null) return null;
  const { session, seq, seat } = origin;
  const stored = splitInstanceId(session).game;
  return games.findLast((game) => game.session === stored)?.gone === false ? { session, seq, seat, shots, shot } : null;
}

/** The class is watching the film that leads up to the question, so the phones don't offer the vote yet. */
export function isWatchingFilm(state: MeetingsState, discussion: Discussion): boolean {
  return discussion.stage === 'first-vote' && (filmView(state, discussion)?.shot ?? null) !== null;
}

/** The game, or the instance, that the class is being shown beside its correction. Null if there is none. */
export function gamePutRight(state: MeetingsState): string | null {
  const discussion = currentDiscussion(state);
  const film = discussion && filmView(state, discussion);
  return film?.shots[film.shot ?? -1] === 'put-right' ? film.session : null;
}

export function stageAfter(stage: DiscussionStage): DiscussionStage | null {
  return STAGES[STAGES.indexOf(stage) + 1] ?? null;
}

export function highlightedMoment({ highlight, sitting, agenda }: MeetingsState): string | null {
  return highlight?.meeting === sitting && highlight.step === stepId(agenda) ? highlight.moment : null;
}

export function votingRoundOf(stage: DiscussionStage): 'first' | 'second' | null {
  return stage === 'first-vote' ? 'first' : stage === 'second-vote' ? 'second' : null;
}

export const isSameMoment = (one: GameMoment, other: GameMoment): boolean =>
  one.session === other.session && one.seq === other.seq && one.seat === other.seat;

/** Identifies a moment. The id stays the same when the shortlist is computed again. */
export function momentId({ question, origin }: DiscussedQuestion): string {
  return origin === null ? `generated ${question.concept}` : `${origin.session} ${origin.seq} ${origin.seat}`;
}
