/**
 * The state of a room's card. The log may grow a hundred times a second. The card reads new events a few times a
 * second, and updates only the values that changed.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Seat } from '../../../shared/game/seats.ts';
import type { RoomView } from '../../../shared/wire/room-view.ts';
import type { RoomModel } from '../../play/room-model.svelte.ts';
import type { WatchedGame } from '../../../shared/diagram/watched-game.ts';
import { awayNow, goneSince, type Away, type GoneSince, type SortableRoom } from './sort-rooms.ts';
import { summaryOf, follow, newTrace, type RoomSummary, type SummaryFold } from './room-summary.ts';
import { protocolIdOf } from '../../../shared/protocols.ts';

const DRAW_MS = 1000;
const TURNS = 4;

interface Drawn {
  readonly session: string;
  /** The game's own. The room may already be set up for another protocol. */
  readonly setting: WatchedGame['setting'];
  readonly seen: WatchedGame['seen'];
  readonly upTo: number;
  readonly now: number;
}

export class RoomCardModel implements SortableRoom {
  readonly code: string;
  readonly model: RoomModel;
  number = $state(0);
  summary = $state.raw<RoomSummary | null>(null);
  away = $state.raw<readonly Away[]>([]);
  /** The drawn part of the log; null if there is nothing to draw. It is replaced after the log grows. */
  drawn = $state.raw<Drawn | null>(null);
  /** Game time. */
  now = $state(0);
  /** The troubles that this page sent a reminder for, by key, with each trouble's age at that time. */
  readonly reminded = new SvelteMap<string, number>();
  #trace: SummaryFold = newTrace();
  #watched: WatchedGame | null = null;
  /** This time and those below come from performance.now(). */
  #drawAgain = 0;
  #gone: GoneSince = [];

  constructor(code: string, model: RoomModel) {
    this.code = code;
    this.model = model;
  }

  /**
   * `awayFor`: seconds that the seat's student has been away, used if this page did not see them leave. `isPast`: true
   * for a game of an earlier round. The card then waits for the next game.
   */
  look(at: number, awayFor: (seat: Seat) => number, isPast: (session: string) => boolean): void {
    const { view: held } = this.model;
    if (held === null) return;
    const past = held.phase === 'over' && held.game !== null && isPast(held.game.session);
    const view: RoomView = past ? { ...held, phase: 'lobby', game: null } : held;
    const watched = past ? null : (this.model.watch?.game ?? null);
    // The game changed, or the same game is read again from its beginning.
    if (watched !== this.#watched)
      this.#trace = newTrace({ ...view.settings, protocol: protocolIdOf(view.game?.header ?? view) });
    this.#watched = watched;
    if (watched !== null) follow(this.#trace, watched);
    this.now = past ? 0 : this.model.now();
    this.drawn = this.#draw(watched, at);
    const summary = kept(this.summary, summaryOf(view, watched, this.#trace, this.now));
    this.summary = summary;
    this.#gone = goneSince(this.#gone, summary.away, (seat) => at - awayFor(seat) * 1000);
    this.away = kept(this.away, awayNow(this.#gone, at));
  }

  /** Drawing is expensive, so it runs at most once a second, staggered across rooms. It is skipped if nothing moves. */
  #draw(watched: WatchedGame | null, at: number): Drawn | null {
    const session = this.model.view?.game?.session;
    if (watched === null || session === undefined) return null;
    const { setting, seen, walkers } = watched;
    const { drawn, now } = this;
    if (drawn?.session === session) {
      const still = drawn.upTo === seen.length && (walkers.size === 0 || drawn.now === now);
      if (still || at < this.#drawAgain) return drawn;
    }
    this.#drawAgain = at + (drawn === null ? DRAW_MS * (1 + (this.number % TURNS) / TURNS) : DRAW_MS);
    return { session, setting, seen, upTo: seen.length, now };
  }
}

/** Keeps the old object if the value is equal, so nothing is rendered again. */
function kept<Value>(before: Value | null, now: Value): Value {
  return before !== null && JSON.stringify(before) === JSON.stringify(now) ? before : now;
}
