/** What a protocol supplies to a room's pages, besides its live bundle. */
import type { Component, Snippet } from 'svelte';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Referee } from '#shared/engine/game/state.ts';
import type { Verdict } from '#shared/engine/game/verdict.ts';
import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { RoomView, BattleSetView } from '#shared/wire/room-view.ts';
import type { HostView } from '../model/host-view.svelte.ts';
import type { RoomModel } from '../model/room-model.svelte.ts';
import type { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
import type { FullSession } from '../../replay/viewer/open-session.ts';
import type { SeatCard } from '../../replay/viewer/replay-part.ts';
import type { Account } from '#shared/engine/replay/account.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import type { Reader, GameSummary } from '../../replay/viewer/summary.ts';
import type { Headline } from '../../ui/words/protocol-words.ts';
import type { EditableSettings } from './settings/settings-editor.svelte.ts';

/** Shows the true state of a running game. These are global facts, so they are never on a player's screen. */
export interface TrueStatePart<R = Referee> {
  readonly standing: (referee: R, seat: Seat) => SeatCard | null;
  /** What the board doesn't show. */
  readonly StatePanel: Component<TrueStateProps<R>>;
  /** The protocol's own picture of the game, which comes before the board. */
  readonly Table?: Component<WatchProps>;
}

export interface WatchProps {
  watch: HostView;
  /** What is pinned under a seat's name. */
  pinned: Snippet<[Seat]>;
}

export interface TrueStateProps<R = Referee> {
  /** A referee changes in place, so the panel reads it through this function, which must be reactive. */
  referee: () => R;
}

/** A lesson's debrief, which judges the game by the lesson's goals. */
export interface LessonEndingProps<V = Verdict> {
  model: RoomModel;
  view: RoomView;
  lesson: LessonForPlayers;
  session: string;
  verdict: V;
  /** Null if the reader may not have the record. Undefined while it loads. */
  game: ReplayedGame<FullSession> | null | undefined;
  summary: GameSummary;
  /** Lays out the game around the lesson's headline, its result and its closing story. */
  layout: Snippet<[headline: Headline, result: Snippet, summary: Snippet]>;
  /** What a guest or a class does next. */
  next: Snippet;
}

/** A protocol's own picture of a finished game, and a battle's whole dawn. Both need the record. */
export interface DawnPart {
  readonly Board: Component<DawnBoardProps>;
  /** What explains a result, beside its picture. */
  readonly Result: Component<FinishedGame>;
  /** What one seat had seen after the event `until`, and nothing else. */
  readonly Seat: Component<{ index: SessionIndex; seat: Seat; until: number }>;
  readonly Battle: Component<BattleDawnProps>;
  readonly Set: Component<SetEndingProps>;
  /** The most effective move of a friend who commanded the red army. Null if they made none. */
  readonly bestMoment: (index: SessionIndex, reader: Reader) => Moment | null;
}

export interface Moment {
  readonly seq: number;
  readonly words: string;
}

export interface SetEndingProps {
  model: RoomModel;
  view: RoomView;
  set: BattleSetView;
  children: Snippet;
}

export interface FinishedGame<I = SessionIndex, V = Verdict, A = Account> {
  index: I;
  verdict: V;
  account: A;
  reader: Reader;
}

export interface DawnBoardProps<I = SessionIndex, V = Verdict, A = Account> extends FinishedGame<I, V, A> {
  /** Shows the game as it stood after this event. */
  until?: number;
}

export interface BattleDawnProps<I = SessionIndex, V = Verdict, A = Account> extends FinishedGame<I, V, A> {
  summary: GameSummary;
  /** When the reveal began for everyone, on the clock of `performance.now()`. With null, dawn goes straight to its result. */
  startedAt: number | null;
  predictions: NonNullable<RoomView['predictions']>;
  /** The reader commanded the red army. */
  isRed: boolean;
  /** The address at which the reader can try their mistakes again. */
  retry: string | null;
  /** Called once the result is shown. */
  onrest: () => void;
  children: Snippet;
}

/** For a protocol's settings that need a custom control. The form itself draws every setting that has a label. */
export interface SettingsProps<Own = object> {
  draft: EditableSettings<RoomSettings & Own>;
}
