/** What a protocol supplies to the page, and how the router hands that down. docs/contributors/adding-a-protocol.md is the guide. */
import { getContext, setContext, type Component, type Snippet } from 'svelte';
import type { Slide } from '#shared/class/meetings/agenda/agenda.ts';
import type { WorkshopId } from '#shared/learning/course/course.ts';
import type { FullProtocol, Erasable, BaseProtocol } from '#shared/full-protocol.ts';
import type { Move } from '#shared/engine/game/commands.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import type { Referee } from '#shared/engine/game/state.ts';
import type { Verdict } from '#shared/engine/game/verdict.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import type { Lessons } from '#shared/learning/lessons/part.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import type { Account } from '#shared/engine/replay/account.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import type { Lazy } from './platform/browser/lazy.svelte.ts';
import type { ClassWords, DashboardPart, Lecture } from './class/base/protocol-parts.ts';
import type { DiagramPart } from './ui/diagram/diagram-part.ts';
import type { PuzzleKit } from './learning/puzzles/kit.ts';
import type { Presenter } from './learning/questions/presenter.ts';
import type { ReplayPanels } from './replay/viewer/replay-panels.ts';
import type { ReplayPart } from './replay/viewer/replay-part.ts';
import type { DawnPart, LessonEndingProps, SettingsProps, TrueStatePart } from './game/room/protocol-parts.ts';
import type { DeskProps, TryOutProps } from './game/seat/desk-props.ts';
import type { Cast, Words } from './ui/words/protocol-words.ts';
import type { RoadPart } from './replay/viewer/road-part.ts';

interface LiveParts<View extends PlayerView = PlayerView, Command extends Move = Move, Log = PlayerLog> {
  readonly lessons?: Lessons;
  readonly words: Words;
  readonly desk: Component<DeskProps<View, Command>>;
  /** How many letters the player has yet to act on, for the title of their tab. */
  readonly lettersWaiting?: (view: View) => number;
  /** A few moves to try on the desk while waiting for a game. Without it, a lobby shows the cast's `job`. */
  readonly tryOut?: () => Promise<{ readonly default: Component<TryOutProps> }>;
  /** Enough of the rules for a first game. */
  readonly howToPlay?: Component<{ armies: number }>;
  /** For a protocol with `teaching`. */
  readonly classWords?: ClassWords;
  /** Prints a lesson, for playing it on paper. */
  readonly lessonSheet?: Component<{ lesson: Lesson }>;
  /** The rules that a player broke, in mistakes that can be retried. */
  readonly mistakes?: (log: Log) => readonly string[];
}

export interface WorkshopProps {
  readonly id: WorkshopId;
  /** Embeds the workshop in a worksheet's page, separate from this browser's progress in the course. */
  readonly homework?:
    | {
        /** Says whose draft to restore. */
        readonly owner: string;
        readonly onsolved: (design: string) => void;
        readonly leave: Snippet;
      }
    | undefined;
}

export interface ThumbnailProps<I = SessionIndex, V = Verdict, A = Account, Log = PlayerLog> {
  /** The whole game, or only one seat's log. */
  game: { readonly index: I; readonly verdict: V; readonly account: A } | { readonly log: Log };
}

/** The parts that need no game. */
interface BaseParts {
  /** For a protocol with `questions`. */
  readonly presenter?: Presenter;
  /** For a protocol with `puzzles`. */
  readonly puzzleKit?: PuzzleKit;
  /** For a protocol with a `workshop`. It loads when it is shown. */
  readonly workshopScreen?: () => Promise<{ readonly default: Component<WorkshopProps> }>;
  /** For a protocol that a meeting can be about. */
  readonly lecture?: Lecture;
  /** The picture on a slide of the briefing, after `beat` moves of its story. */
  readonly slide?: Component<{ slide: Slide; beat: number; night?: string | undefined }>;
}

interface PageParts<V = Verdict, R = Referee, Settings = object> extends BaseParts {
  /** Without `diagram` and `replay`, a game gets a plain diagram, replay and ending. */
  readonly diagram?: DiagramPart;
  readonly replay?: Partial<ReplayPart> & ReplayPanels;
  /** For a protocol with `instances`. */
  readonly road?: RoadPart;
  readonly state?: TrueStatePart<R>;
  readonly settingsFields?: Component<SettingsProps<Settings>>;
  /** For a protocol with `lessons`. */
  readonly ending?: Component<LessonEndingProps<V>>;
  readonly dawn?: DawnPart;
  readonly thumbnail?: Component<ThumbnailProps>;
  /** For a protocol with `teaching`. */
  readonly dashboard?: DashboardPart;
}

export type LiveProtocol = Protocol & LiveParts;

type ViewerParts = Pick<LiveParts & PageParts, 'words' | 'diagram' | 'replay' | 'road'>;

export type ViewerProtocol = Protocol & ViewerParts;

export type PuzzleParts = Pick<BaseParts, 'puzzleKit'>;

/** The full bundle, which adds the screens after a game, the course and teaching. */
export type PageProtocol = FullProtocol & LiveParts & PageParts;

/** Any protocol on the page, whether or not rooms can play it. */
export type BasePageProtocol = BaseProtocol & Partial<PageProtocol>;

/** These parts may differ from the page's types, so only their members are checked here. */
type Erased<Parts, Name extends keyof Parts> = Omit<Parts, Name> & {
  readonly [One in Name]?: Erasable<NonNullable<Parts[One]>>;
};

/** Erases the protocol's own types. That is safe because the page hands a protocol only its own games. */
export function defineLive<View extends PlayerView, Command extends Move, Log>(
  protocol: Protocol,
  parts: Erased<LiveParts<View, Command, Log>, 'lessons' | 'howToPlay'>,
): LiveProtocol {
  return { ...protocol, ...(parts as unknown as LiveParts) };
}

export function defineViewer(protocol: Protocol, parts: Erased<ViewerParts, 'replay' | 'road'>): ViewerProtocol {
  return { ...protocol, ...(parts as ViewerParts) };
}

export function definePuzzles(parts: Erased<PuzzleParts, 'puzzleKit'>): PuzzleParts {
  return parts as PuzzleParts;
}

export function definePage<V, R, Settings>(
  protocol: FullProtocol,
  live: LiveProtocol,
  parts: Erased<
    PageParts<V, R, Settings>,
    'replay' | 'road' | 'presenter' | 'puzzleKit' | 'dashboard' | 'dawn' | 'thumbnail'
  >,
): PageProtocol {
  return { ...protocol, ...live, ...(parts as PageParts) };
}

export function defineBasePageProtocol(
  protocol: BaseProtocol,
  parts: Erased<BaseParts, 'presenter' | 'puzzleKit'>,
): BasePageProtocol {
  return { ...protocol, ...(parts as BaseParts) };
}

/** A protocol that the page offers. Its names are always available, and its code loads when a page needs it. */
export interface Offered {
  readonly outline: Outline;
  readonly cast: Cast;
  /** A separate download, so that a first puzzle doesn't wait for the rest. A small protocol needs none. */
  readonly puzzleParts?: Lazy<PuzzleParts>;
  readonly full: Lazy<BasePageProtocol>;
}

export interface Playable extends Offered {
  /** A separate download, so that a first game doesn't wait for the rest. */
  readonly live: Lazy<LiveProtocol>;
  /** A separate download for replay links. A small protocol needs none. */
  readonly viewer?: Lazy<ViewerProtocol>;
  readonly full: Lazy<PageProtocol>;
}

export const isPlayableProtocol = (offered: Offered): offered is Playable => 'live' in offered;

const OFFERED = Symbol('offered protocols');
const LIVE = Symbol('live protocol');
const VIEWER = Symbol('viewer protocol');
const FULL = Symbol('full protocol');

export function rootContext(offered: readonly Offered[], protocol?: PageProtocol): Map<symbol, unknown> {
  return new Map<symbol, unknown>([
    [OFFERED, offered],
    [LIVE, protocol],
    [VIEWER, protocol],
    [FULL, protocol],
  ]);
}

export interface ProtocolBundles {
  readonly live?: LiveProtocol;
  readonly viewer?: ViewerProtocol | undefined;
  readonly full?: PageProtocol | undefined;
}

export function provideProtocol({ live, full, viewer = live }: ProtocolBundles): void {
  setContext(VIEWER, viewer);
  setContext(LIVE, live);
  setContext(FULL, full);
}

function provided<Value>(key: symbol): Value {
  const value = getContext<Value | undefined>(key);
  if (value === undefined) throw new Error(`No ${key.description} has been provided. Use WithProtocol.`);
  return value;
}

export const offeredProtocols = (): readonly Offered[] => provided(OFFERED);
export const playableProtocols = (): readonly Playable[] => offeredProtocols().filter(isPlayableProtocol);
/** The protocol of the nearest `WithProtocol`. */
export const liveProtocol = (): LiveProtocol => provided(LIVE);
/** The protocol of the nearest `WithViewer` or `WithProtocol`. */
export const viewerProtocol = (): ViewerProtocol => provided(VIEWER);
/** The protocol of the nearest `WithProtocol`, which must be `full`. */
export const pageProtocol = (): PageProtocol => provided(FULL);
