/** The fields, commands and events of the steps that keep state. */
import type { Concept } from '#shared/learning/questions/concepts.ts';
import type { Student } from '../../base/people.ts';
import type { ShownAttempt, SolveCommand, TryCommand } from '../puzzles/puzzle-attempts.ts';
import type { Activity } from '../../base/activities.ts';
import type { BattleScore } from '#shared/engine/room/battle-set.ts';
import type { BattleScored } from '../../evidence/evidence.ts';
import type { Discussion, Tallies, DiscussionStage, Subject, GameFootage } from '../discussion/discussion.ts';
import type { ClassQuestion, QuizCommand, KeyedOwn } from '../../base/questions.ts';

export interface WarmUp {
  /** Each student's shortest solution as move ids, in the order in which they first solved the puzzle. */
  readonly solutions: ReadonlyMap<Student, readonly string[]>;
  /** What is on the projector. Only `show-solution` says whose it is. */
  readonly shown: (ShownAttempt & { readonly student?: Student }) | null;
}

export interface WarmUpDeclaration {
  state: {
    readonly warmUp: WarmUp;
    /** A separate warm-up for each puzzle that a step of this meeting names. */
    readonly namedWarmUps?: ReadonlyMap<string, WarmUp> | undefined;
  };
  commands:
    /** Projects moves in the current puzzle. It doesn't say whose they are. */
    | { readonly type: 'show-attempt'; readonly puzzle: string; readonly attempt: ShownAttempt }
    | { readonly type: 'show-solution'; readonly on: boolean };
  studentCommands: SolveCommand | TryCommand;
  events:
    | { readonly type: 'warmed-up'; readonly student: Student; readonly moves: readonly string[] }
    /** With neither a student nor an attempt, it clears the projector. */
    | { readonly type: 'solution-shown'; readonly student: Student | null; readonly attempt?: ShownAttempt };
}

/** The room is seated for its next battle, and starts it as long as its last game is still `after`. */
export interface NextBattleEvent {
  readonly type: 'battle-set';
  readonly room: string;
  /** The room's battles are counted from 1, through all steps. */
  readonly number: number;
  readonly after: string | null;
  /** The id of the step, and how many games the room has begun in it before this one. */
  readonly step: string;
  readonly earlier: number;
}

export interface BattlesDeclaration {
  state: {
    /** Each room's current battle in this sitting, by the room's code. */
    readonly battles?: ReadonlyMap<string, NextBattleEvent> | undefined;
    /** The class's score in each step of this sitting. It outlasts the rooms. */
    readonly scores?: ReadonlyMap<Activity, BattleScore> | undefined;
    /** This sitting's battles note which rules each student keeps, and the referee and the discussion make use of that. */
    readonly tracksRules?: true | undefined;
  };
  events: NextBattleEvent | BattleScored;
}

/** The room is seated for this night. It starts the night as long as its last game is still `after`. */
export interface NextNightEvent {
  readonly type: 'mission-set';
  readonly room: string;
  readonly number: number;
  readonly after: string | null;
  /** Missing if an earlier release played its ladder of missions. */
  readonly campaign?: true;
  /** These become the room's settings, if its campaign has them. `road` is there whenever the agenda has `roads`. */
  readonly road?: string;
  readonly clock?: string;
  /** Identifies the step and its `firstNight`, if it has one, so that the room goes to that night only once. */
  readonly opening?: string;
  /** In stored logs, the student who commanded the red army for this night only. */
  readonly drafted?: Student;
}

export interface NightsDeclaration {
  state: {
    /** Each room's current night, by the room's code. */
    readonly missions: ReadonlyMap<string, NextNightEvent>;
  };
  /** A room is ready for its next night. `present`: the students who have the class open. */
  internalCommands: {
    readonly type: 'next-mission';
    readonly room: string;
    readonly after: string | null;
    readonly present: readonly Student[];
  };
  events: NextNightEvent;
}

export interface DiscussionDeclaration {
  state: {
    readonly discussions: readonly Discussion[];
    /** The results of past sittings' discussions, by number. A snapshot drops the votes themselves. */
    readonly tallies?: ReadonlyMap<number, Tallies>;
    /** The entry of a discussion's shortlist that the instructor last highlighted. */
    readonly highlight?: { readonly meeting: number; readonly step: string; readonly moment: string | null };
  };
  commands:
    /** Opens the next question, unless one other than `after` is open already. An `after` of 0 means no question. */
    | { readonly type: 'discuss'; readonly after: number }
    /** Does nothing unless `stage` is one ahead or one back, so a double press moves once. `skip` reveals after the first vote. */
    | {
        readonly type: 'advance-discussion';
        readonly discussion: number;
        readonly stage: DiscussionStage;
        readonly skip?: true;
      }
    /** Sets question `after` aside (0 for none). Highlights entry `moment`: the default if null, or that question if omitted. */
    | { readonly type: 'show-shortlist'; readonly after: number; readonly moment?: string | null }
    /** Opens the step's concept or else the highlighted entry, unless a question is open. `ask` skips the entry's film. */
    | { readonly type: 'open-moment'; readonly ask?: true }
    /** Says whether students may write a reason with their second vote on this question. */
    | { readonly type: 'take-reasons'; readonly discussion: number; readonly on: boolean }
    /** Shows a frame of the film. Null shows the question. */
    | { readonly type: 'show-shot'; readonly discussion: number; readonly shot: number | null };
  /** Replaces the student's earlier vote in the same round. */
  studentCommands: {
    readonly type: 'vote';
    readonly discussion: number;
    /** Without it, the vote counts in whichever round is open when it arrives. */
    readonly round?: 'first' | 'second';
    readonly option: string;
  };
  events:
    | (Subject & GameFootage & { readonly type: 'discussion-opened'; readonly since?: number })
    | { readonly type: 'discussion-resumed'; readonly discussion: number; readonly since?: number }
    | { readonly type: 'shortlist-shown'; readonly moment: string | null }
    /** The instructor's question has a new key or explanation, and keeps its votes. */
    | { readonly type: 'vote-corrected'; readonly question: ClassQuestion }
    /** `since`: when the film gave way to the first vote, in milliseconds since 1970. */
    | { readonly type: 'shot-shown'; readonly shot: number | null; readonly since?: number }
    | { readonly type: 'reasons-taken'; readonly on: boolean }
    | { readonly type: 'discussion-advanced'; readonly stage: DiscussionStage }
    | { readonly type: 'discussion-voted'; readonly student: Student; readonly option: string };
}

export interface TicketDeclaration {
  state: {
    /**
     * By the meeting's number in the gradebook. `sealed` keys wait until every section has met. A meeting is missing if its
     * ticket has no questions of the instructor's, or was only answered under a release that showed their keys at once.
     */
    readonly ticketKeys?: Readonly<Record<number, 'sealed' | 'released'>>;
  };
  /** Shows students the keys of this meeting's exit ticket, although some may still answer it. */
  commands: { readonly type: 'release-keys'; readonly meeting: number };
  studentCommands: QuizCommand;
  events:
    | {
        readonly type: 'ticket-begun';
        readonly size: number;
        readonly concepts?: readonly Concept[];
        readonly questions?: readonly KeyedOwn[];
      }
    | { readonly type: 'keys-sealed'; readonly meeting: number }
    | { readonly type: 'keys-released'; readonly meeting: number };
}
