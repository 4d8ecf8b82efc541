/** What a protocol supplies for teaching a class: the `teaching` part. Its types are erased, like the engine's. */
import type { Move } from '../../engine/game/commands.ts';
import type { GameEvent } from '../../engine/game/events.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import type { Letter } from '../../engine/game/message-log.ts';
import type { SessionRecord } from '../../engine/game/record.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { Verdict, RuleId, Warning } from '../../engine/game/verdict.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import type { Diagnosis } from '../../engine/replay/diagnosis.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import type { Question } from '../../learning/questions/question.ts';
import type { HelpReceived, LessonAnswer } from '../../engine/room/events.ts';
import type { LessonRole } from '../../learning/lessons/goals.ts';
import type { AnswerMark } from '../../learning/lessons/result.ts';
import type { Evidence } from './evidence.ts';

/** What a move tests. A routine move is one that a player can get right without looking at the letters. */
export interface TestedConcept {
  readonly concept: Concept;
  readonly routine: boolean;
}

/** The decisions that a game's lesson leaves to the player. Null for a game without a lesson. */
export type Decisions = NonNullable<Lesson['decisions']> | null;

/** How a player's moves count towards their marks. Every view is the one just before the move. */
export interface MoveMarker<View = PlayerView, Command = Move, Event = GameEvent, Header = GameHeader> {
  /** The move that caused an event. A letter to several seats is one move, which is returned for its first copy. */
  readonly moveIn: (event: Event, view: View) => Command | null;
  /** Changes with every move that answers no letter, so a stopped move and its correction get the same value. */
  readonly progressOf: (view: View) => number | string;
  /** The rule that the move breaks, if that shows a misunderstanding. */
  readonly faultOf: (view: View, move: Command) => RuleId | null;
  /** Null for a move that shows nothing unless it breaks a rule, such as a first request or a resend. */
  readonly testOf: (view: View, move: Command) => TestedConcept | null;
  /** The rules that a right move keeps, in a position that invites breaking them. */
  readonly rulesKept?: (view: View, move: Command) => readonly RuleId[];
  /** Whether a letter that the player holds is among the grounds for the move. */
  readonly bearsOn: (letter: Letter, move: Command) => boolean;
  /** Whether the page names the move or makes it with one press. Getting it right is then no evidence of understanding. */
  readonly isPrompted: (header: Header, view: View, move: Command, decisions: Decisions) => boolean;
  /** Whether the lesson tells the seat to break this rule. */
  readonly isStaged?: (header: Header, seat: Seat, rule: RuleId) => boolean;
  /** Whether a player can break this rule without being able to know it. */
  readonly isUnknowable?: (rule: RuleId) => boolean;
  /** Whether the seat had anything to do. A player who could only wait is not marked for the game. */
  readonly hadTask: (record: SessionRecord, seat: Seat) => boolean;
  /** Marks the replies to a lesson's fixed `questions`, which are in the room's log. A scene's answers are in the record. */
  readonly repliesIn?: (
    record: SessionRecord,
    role: LessonRole,
    lesson: Lesson,
    replies: readonly LessonAnswer[],
  ) => { readonly marks: readonly AnswerMark[]; readonly evidence: readonly Evidence[] };
}

export interface MoveInGame<Command = Move> {
  /** The last event before the move. */
  readonly seq: number;
  readonly seat: Seat;
  readonly move: Command;
  /** Ranks moves of the same kind by how much they are worth discussing. */
  readonly interest: number;
  /** The seat has sent this letter before, to this recipient or another. */
  readonly isRepeat: boolean;
}

/** A move, with the rule that the diagnosis says it broke. A question on it is about that rule. */
export interface GradedTurn<Command = Move> extends Pick<MoveInGame<Command>, 'seat' | 'move'> {
  readonly rule: RuleId | null;
}

export interface DiscussionSource<Command = Move, Event = GameEvent, Header = GameHeader, Judged = Verdict> {
  readonly turnsIn: (header: Header, events: readonly Event[]) => readonly MoveInGame<Command>[];
  /** The diagnosis that the game's account has. Nothing in a class grades a move or lays blame by itself. */
  readonly diagnosisOf: (record: SessionRecord, verdict: Judged) => Diagnosis;
  /** The turning points of the game's dawn, in the order in which the page's story tells them. */
  readonly pointsIn: (
    record: SessionRecord,
    verdict: Judged,
  ) => readonly { readonly seq: number; readonly letters: readonly Letter[] }[];
  /** For a protocol that is played on a table of rounds: the whole table, unless it is too long to show. */
  readonly tableIn?: ((record: SessionRecord, verdict: Judged) => WholeTable | undefined) | undefined;
  /** Whether a move that breaks this rule is worth discussing as a mistake. */
  readonly isMistake: (rule: RuleId) => boolean;
  /** A question about what the seat had read before its turn. Null if no fair question fits. */
  readonly questionBefore: (
    header: Header,
    before: readonly Event[],
    turn: GradedTurn<Command>,
    seed: string,
  ) => Question | null;
  /** Asks about the same decision in an invented position, when the seat's earlier mistake has muddled the real one. */
  readonly questionLike?: DiscussionSource<Command, Event, Header>['questionBefore'];
  /** The concepts of generated positions, the most instructive first. */
  readonly fallbacks: readonly [Concept, ...Concept[]];
}

export interface StudentSimulator<View = PlayerView, Command = Move> {
  /** The next correct move, or null while the player should wait. `now` is game time. */
  readonly nextMove: (view: View, now: number) => Command | null;
  /** Other ways to fill in the same form. Some of them may be correct too. */
  readonly variantsOf: (view: View, move: Command) => readonly Command[];
  /** The rule that the page warns of before this move. */
  readonly warningOn: (view: View, move: Command) => RuleId | null;
  /** The same warning as the player's screen shows it. */
  readonly screenWarning?: (view: View, move: Command) => Warning | undefined;
  /** Whether the page stops this player's wrong moves, whatever the game's level. */
  readonly isGuided?: (view: View) => boolean;
}

export interface MoveCsvColumns<Event = GameEvent> {
  readonly names: readonly string[];
  /** These come after every other column of the file. */
  readonly last?: readonly string[];
  readonly cellsOf: (move: Event) => Readonly<Record<string, string | number>>;
}

/** How a game of many instances is split into ordinary games. They are numbered from 1. */
export interface InstanceSplitter<View = PlayerView, Command = Move, Judged = Verdict> {
  readonly verdictsIn: (verdict: Judged) => readonly Verdict[];
  /** The help that players received at one instance of Paxos, renumbered to match that instance's events. */
  readonly aidsAt: (record: SessionRecord, aids: readonly HelpReceived[], instance: number) => readonly HelpReceived[];
  /** A move as its instance sees it. Null for one that is no step of the protocol. */
  readonly within: (view: View, move: Command) => { readonly view: PlayerView; readonly move: Move } | null;
}

export interface TeachingPart {
  /** If this is set, `marking` and `discussing` apply to each instance of the game. */
  readonly splitting?: InstanceSplitter;
  readonly columns: MoveCsvColumns;
  readonly marking: MoveMarker;
  readonly discussing: DiscussionSource;
  readonly playing: StudentSimulator;
}

/** A finished game's table of rounds. Its format is known only to the protocol's own pages. */
export type WholeTable = readonly unknown[];
