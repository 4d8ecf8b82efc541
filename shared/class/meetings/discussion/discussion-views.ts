/** What students, the projector and the instructor see of a discussion. */
import type { Verdict } from '#shared/engine/game/verdict.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { Discussion, DiscussionStage, FilmView, Origin, DiscussedQuestion, VoteTally } from './discussion.ts';
import type { WholeTable } from '../../evidence/teaching.ts';
import type { Student } from '../../base/people.ts';
import { withoutKey, type ClassQuestion, type PosedClassQuestion } from '../../base/questions.ts';
import type { ReasonLine } from './reason.ts';
import {
  currentDiscussion,
  discussionsOfMeeting,
  filmView,
  gamePutRight,
  isWatchingFilm,
  stageBefore,
  tallyVotes,
} from './open-discussion.ts';
import type { RankedQuestion } from './instructive-moments.ts';
import { momentsToCome } from './debrief.ts';
import type { MeetingsState } from '../types.ts';

/** What phones and the projector get. */
export interface DiscussionView {
  readonly number: number;
  readonly stage: DiscussionStage;
  readonly question: PosedClassQuestion;
  /** The position comes from one of the class's games. */
  readonly played: boolean;
  /** The game was one instance of many, which are played on a board instead of a table. */
  readonly onRoad?: true;
  /** Null until the instructor reveals the answer. */
  readonly outcome: {
    readonly question: ClassQuestion;
    readonly first: VoteTally;
    readonly second: VoteTally;
    readonly origin: Omit<Origin, 'students'> | null;
    readonly table?: WholeTable;
  } | null;
}

export interface StudentDiscussion extends DiscussionView {
  readonly first: string | null;
  readonly second: string | null;
  /** The projector is showing the film that leads up to the question. */
  readonly watching: boolean;
  /** The projector is showing the game put right. */
  readonly putRight?: true;
  /** Present if the question takes reasons: the student's own, which is empty if they have written none. */
  readonly reason?: string;
}

export interface DashboardDiscussion extends DiscussionView {
  /** The stage that Back leads to. */
  readonly previous: DiscussionStage | null;
  /** Students have seen the answer, although it is hidden again. */
  readonly seen: boolean;
  /** The part of the film that belongs to this stage. Null if there is none, or the game has been deleted. */
  readonly film: FilmView | null;
  /** The step is a debrief, and has moments that haven't been opened. */
  readonly hasMore?: true;
  readonly voted: { readonly first: number; readonly second: number };
  /** Present if the question takes reasons: those on the projector, and a number that differs whenever any has changed. */
  readonly reasons?: { readonly shown: readonly ReasonLine[]; readonly changes: number };
}

/** The instructor's notes. They are kept out of the views, because the projector gets the same view as the dashboard. */
export interface DiscussionNotes extends DiscussedQuestion {
  readonly number: number;
  readonly votes: readonly {
    readonly student: Student;
    readonly first: string | null;
    readonly second: string | null;
  }[];
}

export const isFromMarch = (origin: Pick<Origin, 'session'> | null): boolean =>
  splitInstanceId(origin?.session ?? '').instance !== null;

function viewOf({ number, stage, question, origin, first, second, table }: Discussion): DiscussionView {
  const view = {
    number,
    stage,
    question: withoutKey(question),
    played: origin?.similar === false,
    ...(isFromMarch(origin) && { onRoad: true as const }),
  };
  if (stage !== 'revealed') return { ...view, outcome: null };
  return {
    ...view,
    outcome: {
      question,
      first: tallyVotes(first),
      second: tallyVotes(second),
      origin: origin && anonymous(origin),
      ...(table && { table }),
    },
  };
}

function anonymous({ session, seq, at, seat, what, rule, similar }: Origin): Omit<Origin, 'students'> {
  return { session, seq, at, seat, what, rule, similar };
}

/** `counted`: the state with only the votes that count. */
export function studentDiscussion(state: MeetingsState, student: Student, counted = state): StudentDiscussion | null {
  const discussion = currentDiscussion(state);
  if (discussion === null) return null;
  const { first, second } = discussion;
  const watching = isWatchingFilm(state, discussion);
  return {
    ...viewOf(currentDiscussion(counted) ?? discussion),
    first: first.get(student) ?? null,
    second: second.get(student) ?? null,
    watching,
    ...(gamePutRight(state) !== null && { putRight: true }),
  };
}

export function dashboardDiscussion(state: MeetingsState): DashboardDiscussion | null {
  const discussion = currentDiscussion(state);
  if (discussion === null) return null;
  return {
    ...viewOf(discussion),
    voted: { first: discussion.first.size, second: discussion.second.size },
    previous: stageBefore(discussion),
    seen: discussion.seen === true,
    film: filmView(state, discussion),
    ...(momentsToCome(state).length > 0 && { hasMore: true }),
  };
}

export function discussionNotes(state: MeetingsState): DiscussionNotes | null {
  const discussion = currentDiscussion(state);
  return discussion && notesOn(discussion);
}

/** The meeting's questions that somebody has voted on, apart from the open one. */
export function otherVotes(state: MeetingsState): readonly DiscussionNotes[] {
  const current = currentDiscussion(state);
  return discussionsOfMeeting(state)
    .filter((one) => one !== current && one.first.size + one.second.size > 0)
    .map(notesOn);
}

function notesOn({ number, question, origin, first, second }: Discussion): DiscussionNotes {
  const votes = [...new Set([...first.keys(), ...second.keys()])].map((student) => ({
    student,
    first: first.get(student) ?? null,
    second: second.get(student) ?? null,
  }));
  return { number, question, origin, votes };
}

/** One of the moments from which the instructor chooses a question. Only the instructor may see them. */
export interface ShortlistEntry extends RankedQuestion {
  readonly id: string;
  /** Null for a generated position, or if the game has been deleted. `night` is null outside a campaign. */
  readonly game: { readonly room: string; readonly night: number | null; readonly verdict: Verdict } | null;
  /** Set once the question has been opened at this step. `voters`: how many students have voted on it. */
  readonly asked: { readonly number: number; readonly stage: DiscussionStage; readonly voters: number } | null;
}

/** The entry that Next opens: the instructor's choice, or else the first that the class hasn't been asked. */
export function highlightedIn(entries: readonly ShortlistEntry[], moment: string | null): ShortlistEntry | undefined {
  return entries.find(({ id }) => id === moment) ?? entries.find(({ asked }) => asked === null) ?? entries[0];
}
