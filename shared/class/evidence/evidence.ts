/** The evidence behind marks: each student's first attempts and what they were offered. It outlives the games. */
import type { Move } from '../../engine/game/commands.ts';
import type { Letter } from '../../engine/game/message-log.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import type { Concept, Misconception, Topic } from '../../learning/questions/concepts.ts';
import type { Question } from '../../learning/questions/question.ts';
import type { Student } from '../base/people.ts';
import type { Authorship } from '../people/team.ts';
import type { Scope, ActivityDetail, Activity, ActivityMiss } from '../base/activities.ts';

/** A decision in a game. It holds enough to describe the move after the game has been deleted. */
export interface MoveSource {
  readonly kind: 'move';
  readonly session: string;
  /** The move's event, or the last event before a move that was stopped. */
  readonly seq: number;
  readonly seat: Seat;
  readonly decision: string;
  readonly command: Move;
  readonly letter?: Letter;
  readonly rule: RuleId | null;
  /** The referee stopped the move, so it is not in the game's record. */
  readonly stopped: boolean;
  /** The referee warned of the move, and the player sent it anyway. */
  readonly warned?: true;
  /** The rules that this right move kept, where the position invited breaking them. Only with `tracksRules`. */
  readonly kept?: readonly RuleId[];
  /** What the player held before the move. Missing in older logs. */
  readonly held?: PlayerSnapshot;
}

/** What the player had just before a move. A term stores many of these, so it has only what bears on the move. */
export interface PlayerSnapshot {
  readonly armies: number;
  readonly notebook: object;
  /** In order of arrival, without their ids and recipient. A letter that arrived again is listed twice. */
  readonly letters: readonly Omit<Letter, 'id' | 'to'>[];
}

export function answeredLetterId(move: Move): string | null {
  return 're' in move && typeof move.re === 'string' ? move.re : null;
}

/** A generated question. `option` is null while it is unanswered, and the answer then replaces this evidence. */
interface QuestionSource {
  readonly kind: 'question';
  readonly topic: Topic;
  readonly seed: string;
  readonly option: string | null;
}

/** An instructor's question in an exit ticket or homework. Its wording is stored once: see `ownQuestionsIn`. */
interface OwnSource {
  readonly kind: 'own';
  readonly index: number;
  readonly option: string;
}

/** A student's first vote in a discussion. Students can read their evidence, so store it only once the answer is revealed. */
interface VoteSource {
  readonly kind: 'vote';
  readonly discussion: number;
  readonly option: string | null;
}

/** One first attempt. */
export interface Evidence {
  /** Null for an instructor's question that names none. It is then left out of the diagnosis. */
  readonly concept: Concept | null;
  readonly right: boolean;
  /** The student used a hint or a help button first. */
  readonly helped: boolean;
  readonly misconception?: Misconception;
  /** It belongs to an exit ticket. Missing in older logs. */
  readonly ticket?: true;
  /** It only informs the diagnosis, even in a meeting where every attempt counts. */
  readonly ungraded?: true;
  /** It comes from a step that may not count, so by itself it gives the student no mark for the meeting. */
  readonly practice?: true;
  /** With `tracksRules`: a right move in a position that invited no mistake. */
  readonly routine?: true;
  /** A mistake that was a cause of broken agreement. */
  readonly harmful?: true;
  readonly source: MoveSource | QuestionSource | OwnSource | VoteSource;
}

export type StepActivity = Exclude<ActivityDetail['kind'], 'game' | 'homework' | 'homework end'>;

export interface Work {
  readonly evidence: readonly Evidence[];
  /** The activities that the student was offered, and whether they took part. */
  readonly activities: Readonly<Partial<Record<Activity, boolean>>>;
  /** Has no entry if the server didn't see the whole activity, or if an earlier release marked it. */
  readonly misses?: Readonly<Partial<Record<Activity, ActivityMiss>>>;
  /** A withdrawn excuse is set to false rather than removed, because a shelf may still hold the excuse. */
  readonly excused?: Readonly<Partial<Record<Activity, boolean>>>;
  /** The shortest solution of each warm-up that they solved. It is filed here when the sitting ends, and affects no mark. */
  readonly solutions?: Readonly<Record<string, readonly string[]>>;
  /** A summary that replaces a homework's evidence while that is on its shelf. */
  readonly shelved?: { readonly understanding: number; readonly answered: number; readonly right: number };
}

export const NO_WORK: Work = { evidence: [], activities: {} };

/** By concept, a student's attempts in order, with a word for each. `first-attempts.ts` writes and reads them. */
export type Trails = Readonly<Record<Concept, string>>;

/** What stays in a class's state of work that is on a shelf. It is enough to tell where a student stands. */
export interface ShelvedTrails {
  readonly trails: Trails;
  /** The answers to an instructor's questions stay whole, because their keys can still be corrected. */
  readonly own?: readonly Evidence[];
  /** These are kept of a meeting, because its marks must be worked out again if the student has other pseudonyms in it. */
  readonly activities?: Work['activities'];
  readonly excused?: Work['excused'];
  readonly ticketAnswers?: number;
}

/** By scope, and then by student (in a meeting) or person (in an assignment). */
export type Portfolio = ReadonlyMap<string, ReadonlyMap<string, Work>>;

/** The evidence of an answer to a generated question. Null stands for a question that was asked but not answered. */
export function answerEvidence(question: Question, topic: Topic, seed: string, option: string | null): Evidence {
  const misconception = option === null ? undefined : question.explanation.misconceptions[option];
  return {
    concept: question.concept,
    right: option === question.key,
    helped: false,
    ...(misconception === undefined ? {} : { misconception }),
    source: { kind: 'question', topic, seed, option },
  };
}

export function workIn(portfolio: Portfolio, scope: Scope): ReadonlyMap<string, Work> {
  return portfolio.get(scopeKey(scope)) ?? new Map();
}

/** The activities that count towards participation: all but those that were missed and excused. */
export function countedActivities({ activities, excused }: Work): readonly (readonly [Activity, boolean])[] {
  const all = Object.entries(activities) as [Activity, boolean][];
  return all.filter(([activity, done]) => done || excused?.[activity] !== true);
}

/** A student's activities and excuses, with those that were shelved earlier. Taking part is never undone. */
export function withShelvedActivities(
  own: Work,
  shelved: Pick<ShelvedTrails, 'activities' | 'excused'> = {},
): Pick<Work, 'activities' | 'excused'> {
  const done = Object.entries(shelved.activities ?? {}).filter(([, tookPart]) => tookPart);
  return {
    ...((shelved.excused ?? own.excused) && { excused: { ...shelved.excused, ...own.excused } }),
    activities: { ...shelved.activities, ...own.activities, ...Object.fromEntries(done) },
  };
}

export function hasEvidence({ evidence, shelved }: Work = NO_WORK): boolean {
  return evidence.length > 0 || shelved !== undefined;
}

export function isUnanswered({ source }: Evidence): boolean {
  return source.kind !== 'move' && source.option === null;
}

/** Whether it answers one of the instructor's questions in an exit ticket or homework. */
export const isOwnAnswer = ({ source }: Evidence): boolean => source.kind === 'own';

export function optionOf(evidence: Evidence | undefined): string | null {
  return evidence === undefined || evidence.source.kind === 'move' ? null : evidence.source.option;
}

export function firstAttempts(known: readonly Evidence[], added: readonly Evidence[]): readonly Evidence[] {
  const byItem = new Map<string, Evidence>();
  for (const one of [...known, ...added]) {
    const item = itemKey(one);
    const first = byItem.get(item);
    if (first === undefined || isUnanswered(first)) byItem.set(item, one);
  }
  return [...byItem.values()];
}

function itemKey({ source }: Evidence): string {
  if (source.kind === 'move') return `move ${source.session} ${source.decision}`;
  if (source.kind === 'own') return `own ${source.index}`;
  return source.kind === 'vote' ? `vote ${source.discussion}` : `question ${source.topic} ${source.seed}`;
}

export function scopeKey(scope: Scope): string {
  return 'meeting' in scope ? `meeting ${scope.meeting}` : `assignment ${scope.assignment}`;
}

export type WorkEvent =
  /** A later attempt at the same decision, question or vote is ignored. */
  | { readonly type: 'observed'; readonly scope: Scope; readonly who: string; readonly evidence: readonly Evidence[] }
  /** These students were offered an activity (`done` is false), or took part in it. Taking part is never undone. */
  | {
      readonly type: 'participated';
      readonly scope: Scope;
      readonly who: readonly string[];
      readonly activity: Activity;
      readonly done: boolean;
      /** By student, for those who missed it. */
      readonly misses?: Readonly<Record<Student, ActivityMiss>>;
    };

export type ParticipatedEvent = Extract<WorkEvent, { type: 'participated' }>;

/** Sets whether an activity counts. `withoutActivity` says whose marks it leaves when it is turned off. */
export interface ActivityCounted {
  readonly type: 'activity-counted';
  readonly meeting: number;
  readonly activity: Activity;
  readonly on: boolean;
}

/** A battle that two or more students played has ended in this step. */
export interface BattleScored {
  readonly type: 'battle-scored';
  readonly activity: Activity;
  readonly winner: 'blue' | 'red';
}

/** `question` counts the instructor's questions in that ticket or homework from 0, and `key` is an option's id. */
export type Correction = Scope & {
  /** Added by the server. Missing in the logs of earlier releases. */
  readonly author?: Authorship;
  readonly question: number;
  readonly key: string;
  /** The answers that were right until now stay right. */
  readonly keep?: boolean;
};

export function quizId({ purpose, scope, who }: { purpose: string; scope: Scope; who: string }): string {
  return `${purpose}-${'meeting' in scope ? scope.meeting : scope.assignment}-${who}`;
}

/** Parses a quiz's id, such as `ticket-3-s12`, into its scope's key and its student. */
export function parseQuizId(quiz: string): { readonly key: string; readonly who: string } {
  const [purpose, text, who = ''] = quiz.split('-');
  const number = Number(text);
  return { key: scopeKey(purpose === 'homework' ? { assignment: number } : { meeting: number }), who };
}
