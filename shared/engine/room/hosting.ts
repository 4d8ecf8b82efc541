/** What a room needs from a protocol, besides what the engine does. */
import type { GenericSchema } from 'valibot';
import type { Move } from '../game/commands.ts';
import type { Dice } from '../game/dice.ts';
import type { GameEvent } from '../game/events.ts';
import type { BaseHeader, NightRules } from '../game/header.ts';
import type { ErasedTypes, Narrowed } from '../game/protocol.ts';
import type { Seat } from '../game/seats.ts';
import type { RuleId } from '../game/verdict.ts';
import type { BattleResult, Sets, VersusResult } from './battle-set.ts';
import type { Member } from './events.ts';
import type { TurnResult } from './match.ts';
import type { RoomSettings } from './settings.ts';

type Types = Readonly<Partial<Record<'move' | 'event' | 'view' | 'state', unknown>>>;

export interface HostingDefinition<T extends Types = ErasedTypes> {
  readonly move: GenericSchema<unknown, Narrowed<T>['move']>;
  /** Creates the hooks for one game. It gets the game's initial state, which the engine then updates in place. */
  readonly forGame: (state: Narrowed<T>['state']) => HostedGame<T>;
  /** Generates the settings and plot for a night of a campaign. */
  readonly dealNight?: (table: NightSetup, dice: Dice) => DealtNight;
  /** Generates the plot of a battle. The result overrides the room's settings in the game's header. */
  readonly dealBattle?: (table: BattleSetup, dice: Dice) => Partial<RoomSettings>;
}

export type Hosting = HostingDefinition & Required<Pick<HostingDefinition, 'dealNight'>>;

export interface NightSetup {
  readonly id: string;
  readonly armies: number;
  readonly people: readonly Seat[];
  readonly settings: RoomSettings;
  /** The header of the room's last game. */
  readonly previous: BaseHeader | null;
  /** A person commands the red army. */
  readonly red: boolean;
}

/** What a room's players have played before, which decides how its next battle differs from the first. */
export interface PlayHistory {
  readonly isVaried: boolean;
  /** The seats whose players no longer get the coach's warnings. */
  readonly uncoached: readonly Seat[];
  /** If this is given, uncoached players are still warned about every rule that isn't listed for their seat. */
  readonly learnt?: Readonly<Partial<Record<Seat, readonly string[]>>>;
  /** With the setting `standingOrders`: the seats whose players have obeyed an announcement before. */
  readonly obeying: readonly Seat[];
  /** Who plays each seat by hand, and what they have played so far. Null unless the room plays sets. */
  readonly sets: (Sets & { readonly members: ReadonlyMap<Seat, Member> }) | null;
}

export interface BattleSetup extends Pick<NightSetup, 'people' | 'settings' | 'previous' | 'red'>, PlayHistory {
  /** A program has a seat, so the red army only delays and copies. */
  readonly isLossless: boolean;
}

/** A generated night. It overrides the room's settings in the game's header. A protocol may add its own secrets. */
export interface DealtNight extends Pick<RoomSettings, 'valley' | 'pace'>, Omit<NightRules, 'ends'> {
  /** The game time at which last orders are called. Left out for a night without a clock. */
  readonly night?: number;
  /** How long last orders take, if not the usual time. */
  readonly dawn?: number;
}

export interface HostedGame<T extends Types = ErasedTypes> {
  /** `view` is the bot's own, and is kept up to date for it. */
  readonly newBot: (view: Narrowed<T>['view'], table: BotTable<Narrowed<T>['view']>) => BotPolicy<Narrowed<T>['move']>;
  /** The game began under rules that are no longer played, so its room ends it. Its record is still judged. */
  readonly isRetired?: boolean;
  /** Whether this seat is holding up a night at this game time. */
  readonly isMoveDue?: (seat: Seat, now: number) => boolean;
  /** The seat that the night raids at this moment, if any. It names each raid only once. */
  readonly takeRaid?: () => Seat | null;
  /** How long an idle player and an absent one may leave a move undone, in game time, if not the usual times. */
  readonly coverAfter?: { readonly idle: number; readonly absent: number };
  /** Tells a running battle whether it `isLossless` now. */
  readonly setLossless?: (on: boolean) => void;
  /** How a finished game counts. Null unless it is a battle of a set. */
  readonly result?: () => BattleResult<Seat> | null;
  /** How a finished game counts. Null unless a friend commanded the red army. */
  readonly versusResult?: () => VersusResult | null;
  /** How long the commander held the armies back. Left out unless the game is a turn of a match. */
  readonly turnResult?: () => TurnResult<Seat>;
  /** Gets every event, after the engine. */
  readonly follow?: (event: Narrowed<T>['event']) => void;
  /** The seats' lesson parts. Each stays the same object until it changes, so that its player is sent no needless update. */
  readonly parts?: () => LessonPartViews;
}

/** What a bot knows besides its view. It affects only the bot's timing. */
export interface BotTable<View> {
  readonly settings: Pick<RoomSettings, 'valley' | 'pace'>;
  readonly people: () => readonly Seat[];
  /** The view of a general who plays alone, if the bots wait for that person's answers. */
  readonly soloView: () => View | null;
}

export interface BotPolicy<M = Move> {
  /** The next move, or null while there is nothing to do. `now` is game time. */
  readonly next: (now: number) => M | null;
  /** Whether a move can become due although no event has happened. */
  readonly hasTimeouts?: boolean;
  /** Called when a move is refused. Returns true if the bot has changed its plan, and has something else to try. */
  readonly replan?: () => boolean;
}

/** What a lesson asks of one seat. Only that seat's player is sent it. */
export interface LessonPartView {
  /** The rule that this seat's player is told to break. The other players do not know it. */
  readonly breaks: RuleId | null;
}

export type LessonPartViews = ReadonlyMap<Seat, LessonPartView>;

/** How a new game continues from a record, which may come from anywhere. */
export interface ForkSupport {
  readonly settingsOf: (header: BaseHeader) => RoomSettings;
  /** Returns the event without unknown fields, or null if no player could have caused it. */
  readonly playableEvent: (event: unknown) => GameEvent | null;
}
