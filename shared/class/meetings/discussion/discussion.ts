/** A discussion by peer instruction: students vote alone, talk to a neighbour, vote again, and then see the answer. */
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { GameMoment } from '../agenda/agenda.ts';
import type { Student } from '../../base/people.ts';
import type { ClassQuestion } from '../../base/questions.ts';
import type { WholeTable } from '../../evidence/teaching.ts';

export const STAGES = ['first-vote', 'talk', 'second-vote', 'revealed'] as const;
export type DiscussionStage = (typeof STAGES)[number];

/** The moment of a game that a question is about. */
export interface Origin extends GameMoment {
  /** The game time of the last event before the move. */
  readonly at: number;
  /**
   * `alone`: the order was right, but too few armies joined the attack. `staged`: a bot broke the rule, or the lesson asked a
   * student to. `slow`: the move was safe, but hindered progress.
   */
  readonly what: 'broken' | 'stopped' | 'alone' | 'staged' | 'slow' | 'correct';
  readonly rule: RuleId | null;
  /** The students whose move it was. */
  readonly students: readonly Student[];
  /** The real position makes no fair question, so the question is a generated one on the same concept. */
  readonly similar: boolean;
}

export interface Subject {
  readonly question: ClassQuestion;
  /** Null if the class has no game to discuss, or the instructor wrote the question. */
  readonly origin: Origin | null;
}

export type Votes = ReadonlyMap<Student, string>;

/** The number of votes for each option that got any. */
export type VoteTally = Readonly<Record<string, number>>;
export type Tallies = Readonly<Record<'first' | 'second', VoteTally>>;

/**
 * One frame of a `GameFilm`. A number is the index of a turning point in the game's story. `pause` is just before the move, and
 * `put-right` has the whole game beside its correction.
 */
export type FilmShot = 'opening' | 'pause' | 'move' | 'charge' | 'put-right' | number;

/** A game's ending as a slide show: `before` leads up to the discussed move, and `after` follows the answer, up to the charge. */
export interface GameFilm {
  readonly before: readonly FilmShot[];
  readonly after: readonly FilmShot[];
}

/** What a discussion can show of the game that its question comes from. */
export interface GameFootage {
  /** Missing without a game, and in some logs of earlier releases. */
  readonly film?: GameFilm;
  /** It is stored with the question, because students can't fetch another room's game. */
  readonly table?: WholeTable;
}

export interface Discussion extends Subject, GameFootage {
  /** Counted from 1 over all meetings. */
  readonly number: number;
  readonly meeting: number;
  readonly step: string;
  /** When the question was last opened from the shortlist, or its film gave way to the first vote, in milliseconds since 1970. */
  readonly since?: number;
  readonly stage: DiscussionStage;
  readonly first: Votes;
  readonly second: Votes;
  /** The index of the film's frame on the projector. */
  readonly shot?: number | null;
  /** The instructor went back to the shortlist, or chose another question from it. */
  readonly aside?: boolean;
  /** The answer was revealed without a second vote. */
  readonly skipped?: boolean;
  /** The answer was revealed, and the instructor then went back. */
  readonly seen?: true;
  /** Whether students may write a reason with their second vote. Without it, the step decides. */
  readonly takesReasons?: boolean;
}

export interface FilmView extends Pick<Origin, 'session' | 'seq' | 'seat'> {
  readonly shots: readonly FilmShot[];
  /** Null while the projector shows the question. */
  readonly shot: number | null;
}

/** A new question, or the number of one that was set aside. */
export type SubjectToOpen = (Subject & GameFootage) | { readonly resume: number };
