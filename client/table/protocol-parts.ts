/** The properties of the components that a protocol supplies to a room's pages. */
import type { Snippet } from 'svelte';
import type { Referee } from '../../shared/game/state.ts';
import type { Letter } from '../../shared/game/message-log.ts';
import type { Protocol } from '../../shared/game/protocol.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { Verdict } from '../../shared/game/verdict.ts';
import type { Move } from '../../shared/game/commands.ts';
import type { PlayerView } from '../../shared/game/view.ts';
import type { LessonForPlayers } from '../../shared/lessons/for-players.ts';
import type { Past, PlayerGame, SendCommand } from '../play/player-game.ts';
import type { RoomModel } from '../play/room-model.svelte.ts';
import type { RoomView } from '../../shared/wire/room-view.ts';
import type { EditableSettings } from '../room/settings-editor.svelte.ts';
import type { RoomSettings } from '../../shared/room/settings.ts';
import type { Difficulty } from '../words/protocol-words.ts';

/** Folds a player's own log into their view. It is all of the protocol that a seated player's page needs. */
export type PlayerFold = Pick<Protocol, 'newView' | 'viewEvent'>;

/** A player's table: the valley, one card, and drawers at the bottom. */
export interface TableProps<View extends PlayerView = PlayerView, Command extends Move = Move> {
  play: PlayerGame<View, Command>;
  act: SendCommand<Command>;
  /** Game time. */
  now: () => number;
  connected: boolean;
  paused: boolean;
  /** The names of the other players. */
  names?: ReadonlyMap<Seat, string>;
  /** Set in a replay, which makes the table read-only. */
  past?: Past | null;
  lesson?: LessonForPlayers | null;
  /** Left out in a replay. */
  room?: RoomModel | null;
  /** Calls dawn. `done`: the player has no move left to make. Given only if no other player has to agree. */
  ondawn?: ((done: boolean) => void) | null;
}

/** An opened letter. */
export interface LetterProps<L = Letter> {
  letter: L;
  /** The number of messengers that delivered this letter. */
  arrivals?: number;
  /** The heading that gets the focus when the letter is opened. */
  heading?: HTMLElement | undefined;
}

/** Everyone's notebooks, and what holds in the game. It shows global facts, so it is never on a player's screen. */
export interface StateProps<R = Referee> {
  /** A referee changes in place, so the panel reads it through this function, which must be reactive. */
  referee: () => R;
}

/** The whole verdict. */
export interface VerdictProps<V = Verdict> {
  verdict: V;
  /** The level of the parent heading. */
  under: number;
  /** The seat whose own violations are already shown above. They are not repeated. */
  own?: Seat | null;
  inLesson?: boolean;
}

/** The top of a room's verdict page: the result, and what decided it. */
export interface EndingProps<V = Verdict> {
  model: RoomModel;
  view: RoomView;
  verdict: V;
  /** The replay button, and what to do next. It follows the headline. */
  lead: Snippet;
  /** What to do next, alone, for a lesson's debrief. */
  next: Snippet;
}

/** The fields for a protocol's own settings. They are shown twice: among the usual settings, and the advanced ones. */
export interface SettingsProps<Own = object> {
  draft: EditableSettings<RoomSettings & Own>;
  advanced: boolean;
}

/** The settings for one person playing with bots. */
export type SoloSettings = (difficulty: Difficulty, seat: 'P1' | 'A1') => RoomSettings;
