/** Tracks each seat's view of a watched game, and the seat's progress in the lesson. */
import { actingSeatOf } from '#shared/class/marks/games/acts-spreadsheet.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { redactForPlayer, type RedactionContext } from '#shared/protocols/paxos/play/redact.ts';
import { stepAt } from '#shared/engine/game/scene/scene.ts';
import type { Scene } from '#shared/protocols/paxos/play/scene/scene.ts';
import { newView, viewEvent, type PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '#shared/protocols/paxos/notebook.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { RuleSettings } from '#shared/protocols/paxos/settings.ts';
import type { RoomSettings } from '#shared/protocols/paxos/play/room-settings.ts';
import { WatchedScripts } from '../lessons/scripts/watched-scripts.ts';

/** What a lesson asks of its seats: a scene, or the scripts of a version-1 lesson. */
type Plot = Pick<RoomSettings, 'scene' | 'stage'>;

/** Mutated in place by its single owner. */
export interface SeatViews {
  readonly views: ReadonlyMap<Seat, PlayerView>;
  readonly scripts: WatchedScripts;
  readonly scene: Scene | null;
  /** True while the scene says whose turn it is. False without a scene, and in a step of free play. */
  directed: boolean;
  /** The game time when each seat was last cued, or recovered from a raid. */
  readonly due: Map<Seat, number>;
  /** The game time when each seat first knew a time, or was told one. */
  readonly learnt: Map<Seat, number>;
  /** The seats that gave their army's order themselves. */
  readonly ordered: Set<Seat>;
  readonly notebooks: Map<Seat, Notebook>;
  readonly settings: RuleSettings;
}

/** `settings` come from the watcher's header, which says as much about an officer's timeouts as the officer's own header. */
export function newSeatViews(settings: RuleSettings, { scene, stage }: Plot): SeatViews {
  const header = { ...settings, format: RECORD_FORMAT, id: '', level: 'coached', wish: null } as const;
  const seats = seatsOf(settings.armies);
  return {
    views: new Map(seats.map((seat) => [seat, newView(header, seat)])),
    scripts: new WatchedScripts(stage),
    scene: scene ?? null,
    directed: scene !== undefined,
    due: new Map(),
    learnt: new Map(),
    ordered: new Set(),
    notebooks: new Map(),
    settings,
  };
}

/** `find` must know every letter of the game up to and including this event's. */
export function updateSeatViews(seats: SeatViews, event: GameEvent, find: (id: string) => Letter | null): void {
  const { views, scripts, scene, due, learnt, notebooks, settings } = seats;
  const around: RedactionContext = { settings, find, notebook: (seat) => notebooks.get(seat) ?? EMPTY_NOTEBOOK };
  for (const [seat, view] of views) {
    const seen = redactForPlayer(event, seat, around);
    if (seen !== null) viewEvent(view, seen);
    if (view.knowledge.known.size + view.knowledge.told.size === 0) learnt.delete(seat);
    else if (!learnt.has(seat)) learnt.set(seat, event.at);
  }
  if (event.type === 'answered' || event.type === 'wrote') notebooks.set(event.by, event.notebook);
  if (event.type === 'ordered' && actingSeatOf(event) !== null) seats.ordered.add(event.by);
  if (event.type === 'recovered') due.set(event.seat, event.at);
  if (scene === null) scripts.follow(event, find);
  else if (event.type === 'stepped') seats.directed = stepAt(scene, event.step)?.do !== 'play';
  else if (event.type === 'cued') due.set(event.seat, event.at);
}
