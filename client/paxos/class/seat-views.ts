/** Tracks each seat's view of a watched game, and the seat's progress in the lesson. */
import type { GameEvent } from '../../../shared/paxos/play/events.ts';
import { RECORD_FORMAT, type NightRules } from '../../../shared/game/header.ts';
import { redactForPlayer, type RedactionContext } from '../../../shared/paxos/play/redact.ts';
import { stepAt } from '../../../shared/game/scene/scene.ts';
import type { Scene } from '../../../shared/paxos/play/scene/scene.ts';
import { NO_STAGE } from '../../../shared/paxos/play/script.ts';
import { dueCue, followEvent, newParts, type Parts } from '../../../shared/paxos/play/script-progress.ts';
import { newView, viewEvent, type PlayerView } from '../../../shared/paxos/play/view.ts';
import type { Letter } from '../../../shared/paxos/letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../../../shared/paxos/notebook.ts';
import { seatsOf, type Seat } from '../../../shared/game/seats.ts';
import type { RuleSettings } from '../../../shared/paxos/settings.ts';
import type { RoomSettings } from '../../../shared/paxos/room/settings.ts';

/** What a lesson asks of its seats: a scene, or the scripts of a version-1 lesson. */
type Plot = Pick<RoomSettings, 'scene' | 'stage'>;

/** Mutated in place by its single owner. */
export interface SeatViews {
  readonly views: ReadonlyMap<Seat, PlayerView>;
  readonly parts: Parts;
  readonly scene: Scene | null;
  /** True while the scene says whose turn it is. False without a scene, and in a step of free play. */
  directed: boolean;
  /** The game time when each seat was last cued, or when the next act of its part became due. */
  readonly due: Map<Seat, number>;
  readonly notebooks: Map<Seat, Notebook>;
  readonly settings: RuleSettings;
}

export function newSeatViews(
  settings: RuleSettings,
  { scene, stage = NO_STAGE }: Plot,
  campaign?: NightRules,
): SeatViews {
  const header = {
    ...settings,
    format: RECORD_FORMAT,
    id: '',
    level: 'coached',
    wish: null,
    ...(campaign && { campaign }),
  } as const;
  const seats = seatsOf(settings.armies);
  const parts = newParts(stage);
  const due = new Map([...parts].flatMap(([seat, part]) => (dueCue(part) === null ? [] : [[seat, 0] as const])));
  return {
    views: new Map(seats.map((seat) => [seat, newView(header, seat)])),
    parts,
    scene: scene ?? null,
    directed: scene !== undefined,
    due,
    notebooks: new Map(),
    settings,
  };
}

/** `find` knows every letter of the game up to this event, its own included. */
export function followSeats(seats: SeatViews, event: GameEvent, find: (id: string) => Letter | null): void {
  const { views, parts, scene, due, notebooks, settings } = seats;
  const around: RedactionContext = { settings, find, notebook: (seat) => notebooks.get(seat) ?? EMPTY_NOTEBOOK };
  for (const [seat, view] of views) {
    const seen = redactForPlayer(event, seat, around);
    if (seen !== null) viewEvent(view, seen);
  }
  if (event.type === 'answered' || event.type === 'wrote') notebooks.set(event.by, event.notebook);
  if (scene !== null) {
    if (event.type === 'stepped') seats.directed = stepAt(scene, event.step)?.do !== 'play';
    if (event.type === 'cued') due.set(event.seat, event.at);
    return;
  }
  if (parts.size === 0) return;
  const done = new Map([...parts].map(([seat, part]) => [seat, part.done]));
  followEvent(parts, event, find);
  for (const [seat, part] of parts) {
    if (dueCue(part) === null) due.delete(seat);
    else if (!due.has(seat) || done.get(seat) !== part.done) due.set(seat, event.at);
  }
}
