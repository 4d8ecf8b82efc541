/**
 * The seam between the engine and a protocol. The engine takes a `Protocol` as an argument, and never imports one.
 * docs/adding-a-protocol.md is the guide.
 */
import type { Actor, Command, Move } from './commands.ts';
import type { GameEvent, UnstampedEvent } from './events.ts';
import type { GameHeader, Header, PlayerHeader } from './header.ts';
import type { Letter } from './message-log.ts';
import type { Outline } from './outline.ts';
import type { RecordFormat, SessionRecord } from './record.ts';
import type { PlayerEvent } from './redact.ts';
import type { Refusal } from './refusal.ts';
import type { LetterRule, Step, Turn } from './scene/scene.ts';
import type { Seat } from './seats.ts';
import type { GameState, Referee, SceneState } from './state.ts';
import type { JudgedEvent, Stars, Verdict } from './verdict.ts';
import type { PlayerView } from './view.ts';

/** A protocol's types as the engine sees them. A protocol names narrower ones, and the registry erases them. */
export interface ErasedTypes {
  readonly recordHeader: Header;
  readonly header: GameHeader;
  readonly playerHeader: PlayerHeader;
  readonly letter: Letter;
  readonly move: Move;
  readonly act: UnstampedEvent;
  readonly event: GameEvent;
  readonly seen: PlayerEvent;
  readonly view: PlayerView;
  readonly judged: JudgedEvent;
  readonly verdict: Verdict;
  readonly referee: Referee;
  readonly state: GameState;
  readonly scene: SceneState;
  readonly step: Step;
  readonly turn: Turn;
}

type Types = Readonly<Record<keyof ErasedTypes, unknown>>;

export interface Protocol<T extends Types = ErasedTypes> {
  readonly outline: Outline;

  readonly record: RecordFormat;
  readonly judge: (record: SessionRecord<T['recordHeader']>) => Verdict;
  readonly stars: (verdict: T['verdict']) => Stars;
  /** What held after each event, for `judge --timeline`. */
  readonly timeline: (record: SessionRecord<T['recordHeader']>) => Iterable<object>;

  readonly blankNotebook: object;
  readonly newReferee: (header: T['header']) => T['referee'];
  /** For someone who watches the whole game: returns a function that advances this referee and reports its findings. */
  readonly watcher: (referee: T['referee']) => (event: T['event']) => T['judged'];
  /** Adds the protocol's own fields to a new state, in place. */
  readonly extendState?: (state: GameState) => T['state'];
  /** Gets every event, after the engine. It advances the referee, and with it the message log. */
  readonly evolve: (state: T['state'], event: T['event']) => void;

  /** Whether this type of move belongs to this seat. False for a type that the protocol doesn't have. */
  readonly mayMove: (header: T['header'], seat: Seat, type: string) => boolean;
  /** Turns a move into events, or refuses it as impossible or, at the guided level, as wrong. */
  readonly decide: (state: T['state'], move: T['move'], seat: Seat, at: number) => readonly T['act'][] | Refusal;
  /** Whether the game ends with this move. */
  readonly endsWith?: (state: T['state'], acts: readonly T['act'][]) => boolean;
  /** If this move calls dawn: the milliseconds from now until the game ends. */
  readonly dawnAfter?: (state: T['state'], acts: readonly T['act'][]) => number | null;
  /** Whether these arrivals bring dawn forward, in a game that has a `night`. */
  readonly bringsDawn?: (state: T['state'], arrivals: readonly UnstampedEvent[]) => boolean;

  readonly playerHeader: (header: T['header'], seat: Seat | null) => T['playerHeader'];
  /** Returns a function for what a seat sees of an event that the engine's fog hides. It is called before `evolve`. */
  readonly revealer?: (referee: T['referee']) => (event: T['event'], seat: Seat) => T['seen'] | null;
  readonly newView: (header: T['playerHeader'], seat: Seat) => T['view'];
  readonly viewEvent: (view: T['view'], event: T['seen']) => void;

  readonly scenes: Scenes<T>;
}

/** What the director does next: issue a command, wait for people or letters, or go on to the next step. */
export type Direction = readonly [command: Command, actor: Actor] | 'wait' | 'done';

export type Fate = 'pass' | LetterRule['do'];

/** A protocol's part in directing a scene. */
export interface Scenes<T extends Types = ErasedTypes> {
  /** What happens even while letters are under way, such as a bot's answer, and all of a `play` step. Null for nothing. */
  readonly atOnce: (state: T['state'], scene: T['scene'], step: T['step']) => Direction | null;
  /** Whether the scene has to wait for this player to answer a letter. */
  readonly owesAnswer: (view: T['view']) => boolean;
  /** Called whenever all is quiet during a turn, until it returns `done`. */
  readonly takeTurn: (state: T['state'], scene: T['scene'], turn: T['turn']) => Direction;
  /** A measure of a turn's progress. Its value at the start of the step is kept as the scene's `baseline`. */
  readonly progress?: (state: T['state'], scene: T['scene'], turn: T['turn']) => number;
  /** The fate of a letter that no rule of the step matches. `waiting`: it was held back in an earlier step. */
  readonly fateOf: (scene: T['scene'], step: T['step'], letter: T['letter'], waiting: boolean) => Fate;
  readonly isBroken: (referee: T['referee']) => boolean;
}
