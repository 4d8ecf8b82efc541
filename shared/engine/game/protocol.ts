/** The interface between the engine and a protocol. See docs/contributors/adding-a-protocol.md. */
import type { Actor, Command, Move } from './commands.ts';
import type { GameEvent, UnstampedEvent } from './events.ts';
import { playerHeaderWith, type GameHeader, type BaseHeader, type PlayerHeader } from './header.ts';
import { addToLog, newMessageLog, type Letter } from './message-log.ts';
import type { Outline } from './outline.ts';
import type { RecordFormat } from './record-format.ts';
import type { SessionRecord } from './record.ts';
import type { PlayerEvent } from './redact.ts';
import type { Refusal } from './refusal.ts';
import type { LetterRule, SceneStep, SceneTurn } from './scene/scene.ts';
import type { Seat } from './seats.ts';
import type { GameState, Referee, SceneState } from './state.ts';
import { isClean, type JudgedEvent, type MarchProgress, type Stars, type Verdict } from './verdict.ts';
import { blankView, evolveBaseView, type PlayerView } from './view.ts';
import type { Messenger } from './network.ts';

/** A protocol's types as the engine sees them. A protocol names narrower ones, and `defineProtocol` erases them. */
export interface ErasedTypes {
  readonly recordHeader: BaseHeader;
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
  readonly step: SceneStep;
  readonly turn: SceneTurn;
}

type Types = Readonly<Record<keyof ErasedTypes, unknown>>;

/** The engine's types, with some of them replaced by a protocol's own. */
export type Narrowed<Own extends Partial<Types>> = {
  readonly [Name in keyof ErasedTypes]: Name extends keyof Own ? Own[Name] : ErasedTypes[Name];
};

/** What a protocol supplies to the engine. `defineProtocol` has the default of each optional member. */
export interface ProtocolDefinition<T extends Types = ErasedTypes> {
  readonly outline: Outline;
  readonly record: RecordFormat;
  readonly judge: (record: SessionRecord<T['recordHeader']>) => Verdict;
  /** Turns a move into events, or refuses it as impossible or, at the guided level, as wrong. */
  readonly decide: (state: T['state'], move: T['move'], seat: Seat, at: number) => readonly T['act'][] | Refusal;

  /** Whether this type of move belongs to this seat. */
  readonly mayMove?: (header: T['header'], seat: Seat, type: string) => boolean;
  readonly endsWith?: (state: T['state'], acts: readonly T['act'][]) => boolean;
  /** If this move calls dawn: the milliseconds from now until the game ends. */
  readonly dawnAfter?: (state: T['state'], acts: readonly T['act'][]) => number | null;
  /** Whether these arrivals bring dawn forward, in a game that has a `night`. */
  readonly bringsDawn?: (state: T['state'], arrivals: readonly UnstampedEvent[]) => boolean;

  /** Lets the protocol alter the messengers that the network has drawn at random for a letter that `acts` send. */
  readonly dispatch?: (
    state: T['state'],
    letter: T['letter'],
    drawn: readonly Messenger[],
    acts: readonly T['act'][],
    at: number,
  ) => readonly Messenger[];
  /** The next events that occur without anybody's move. Once they are applied, they must not be returned again. */
  readonly nextHappening?: (state: T['state']) => TimedEvents<T['act'] | UnstampedEvent> | null;

  /** A referee follows a running game, so that a wrong move can be blocked or shown at once. */
  readonly newReferee?: (header: T['header']) => T['referee'];
  /** Gets every event, after the engine. It advances the referee, and with it the message log. */
  readonly evolve?: (state: T['state'], event: T['event']) => void;
  /** For someone who watches the whole game: returns a function that advances this referee and reports its findings. */
  readonly watcher?: (referee: T['referee']) => (event: T['event']) => T['judged'];
  /** Adds the protocol's own fields to a new state, in place. */
  readonly extendState?: (state: GameState) => T['state'];

  readonly blankNotebook?: object;
  readonly playerHeader?: (header: T['header'], seat: Seat | null) => T['playerHeader'];
  /** Returns a function that reveals to a seat part of an event that the engine would hide. It is called before `evolve`. */
  readonly revealer?: (referee: T['referee']) => (event: T['event'], seat: Seat) => T['seen'] | null;
  readonly newView?: (header: T['playerHeader'], seat: Seat) => T['view'];
  readonly viewEvent?: (view: T['view'], event: T['seen']) => void;

  readonly stars?: (verdict: T['verdict']) => Stars;
  readonly progress?: (verdict: T['verdict']) => MarchProgress | null;
  /** For a game of many consensus instances: an ordinary record of each, with the id `GAME.N`, where N counts from 1. */
  readonly instances?: (record: SessionRecord<T['recordHeader']>) => readonly SessionRecord[];
  /** The state after each event, for `judge --timeline`. */
  readonly timeline?: (record: SessionRecord<T['recordHeader']>) => Iterable<object>;
  readonly scenes?: SceneRules<T>;
}

export interface TimedEvents<Event = UnstampedEvent> {
  readonly at: number;
  readonly events: readonly Event[];
}

export type Protocol = Required<ProtocolDefinition>;

export function defineProtocol<Own extends Partial<Types>>(typed: ProtocolDefinition<Narrowed<Own>>): Protocol {
  // This is safe because the engine hands a protocol only the states, views and events of its own games.
  const definition = typed as unknown as ProtocolDefinition;
  const { judge, blankNotebook = {} } = definition;
  return {
    mayMove: () => true,
    endsWith: () => false,
    dawnAfter: () => null,
    bringsDawn: () => false,
    dispatch: (_state, _letter, drawn) => drawn,
    nextHappening: () => null,
    progress: () => null,
    instances: () => [],

    newReferee: ({ armies }) => ({ messages: newMessageLog(armies) }),
    evolve: ({ referee }, event) => addToLog(referee.messages, event),
    watcher: (referee) => (event) => {
      addToLog(referee.messages, event);
      return { event, broken: [] };
    },
    extendState: (state) => state,

    blankNotebook,
    playerHeader: (header) => playerHeaderWith(header, {}),
    revealer: () => () => null,
    newView: (header, seat) => blankView(header, seat, blankNotebook),
    viewEvent: evolveBaseView,

    stars({ outcome, violations }) {
      const agreed = outcome !== 'broken' && outcome !== 'undecided';
      return { agreed, together: agreed, clean: isClean(violations) };
    },
    timeline(record) {
      const { violations } = judge(record);
      const rulesAt = (seq: number) => violations.filter((one) => one.seq === seq).map(({ rule }) => rule);
      return record.events.map(({ seq }) => ({ seq, violations: rulesAt(seq) }));
    },
    scenes: {
      atOnce: () => null,
      owesAnswer: () => false,
      takeTurn: () => 'done',
      fateOf: () => 'pass',
      isBroken: () => false,
    },
    ...definition,
  };
}

/** What the director does next: issue a command, wait for people or letters, or go on to the next step. */
export type DirectorAction = readonly [command: Command, actor: Actor] | 'wait' | 'done';

export type LetterFate = 'pass' | LetterRule['do'];

export interface SceneRules<T extends Types = ErasedTypes> {
  /** The next action that needn't wait for letters in transit, such as a bot's answer or a `play` step. Null if none. */
  readonly atOnce: (state: T['state'], scene: T['scene'], step: T['step']) => DirectorAction | null;
  /** Whether the scene has to wait for this player to answer a letter. */
  readonly owesAnswer: (view: T['view']) => boolean;
  /** Advances a turn. Called whenever no letter is in transit or awaits an answer, until it returns `done`. */
  readonly takeTurn: (state: T['state'], scene: T['scene'], turn: T['turn']) => DirectorAction;
  /** A measure of a turn's progress. Its value at the start of the step is kept as the scene's `baseline`. */
  readonly progress?: (state: T['state'], scene: T['scene'], turn: T['turn']) => number;
  /** The fate of a letter that no rule of the step matches. `waiting`: it was held back in an earlier step. */
  readonly fateOf: (scene: T['scene'], step: T['step'], letter: T['letter'], waiting: boolean) => LetterFate;
  readonly isBroken: (referee: T['referee']) => boolean;
}
