/** The red army's view, folded from its own log: walking and captured messengers, but never their letters' content. */
import { RED_MOVES, redMoveIn } from '#shared/engine/game/commands.ts';
import type { RedEvent } from '#shared/engine/game/redact.ts';
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

export interface SeenMessenger {
  readonly key: string;
  readonly letter: string;
  readonly copy: number;
  readonly from: Seat;
  readonly to: Seat;
  /** When it set out. */
  readonly left: number;
  /** The estimated progress (`gone`, 0 to 1) at game time `since`. From then on the messenger walks or stands. */
  readonly since: number;
  readonly gone: number;
  readonly held: boolean;
  readonly slowed: boolean;
}

export interface MessengerUpdate {
  readonly what: 'held' | 'goes' | 'slowed' | 'delivered' | 'captured';
  readonly walker: SeenMessenger;
}

/** Mutated in place by its single owner. */
export interface RedView {
  readonly walkers: Map<string, SeenMessenger>;
  captured: number;
  /** How much of its allowance the red army has used. What the valley does by itself costs nothing. */
  spent: number;
  arrived: number;
  /** The game time at which each messenger was first captured, held or slowed. */
  readonly stops: Map<string, number>;
  news: MessengerUpdate | null;
  /** The seats that are down, each with the game time of its raid. */
  readonly raided: Map<Seat, number>;
}

export function newRedView(): RedView {
  return { walkers: new Map(), captured: 0, spent: 0, arrived: 0, stops: new Map(), news: null, raided: new Map() };
}

export function applyRedEvent(state: RedView, event: RedEvent): void {
  const move = redMoveIn(event);
  if (move !== null) state.spent += RED_MOVES[move];
  switch (event.type) {
    case 'departed': {
      const { letter, copy, from, to, at } = event;
      const key = `${letter} ${copy}`;
      state.walkers.set(key, { key, letter, copy, from, to, left: at, since: at, gone: 0, held: false, slowed: false });
      return;
    }
    case 'diverted': {
      const before = state.walkers.get(`${event.letter} ${event.copy}`);
      if (before === undefined) return;
      const held = event.held || move === 'hold';
      const { at } = event;
      // A held messenger is released. A walking messenger that is not held now is only slowed.
      const slowed = !held && !before.held;
      const walker = { ...before, since: at, gone: estimateProgress(before, at), held, slowed };
      noteStop(state, walker, at);
      state.walkers.set(walker.key, walker);
      state.news = { what: held ? 'held' : slowed ? 'slowed' : 'goes', walker };
      return;
    }
    case 'delivered':
    case 'captured': {
      const walker = state.walkers.get(`${event.letter} ${event.copy}`);
      if (event.type === 'captured') state.captured += 1;
      else state.arrived += 1;
      if (walker === undefined) return;
      if (event.type === 'captured') noteStop(state, walker, event.at);
      state.walkers.delete(walker.key);
      state.news = { what: event.type, walker };
      return;
    }
    case 'crashed':
      state.raided.set(event.seat, event.at);
      return;
    case 'recovered':
      state.raided.delete(event.seat);
      return;
    case 'paused':
    case 'resumed':
    case 'dawn':
    case 'ended':
      return;
  }
}

function noteStop({ stops }: RedView, { key }: SeenMessenger, at: number): void {
  if (!stops.has(key)) stops.set(key, at);
}

export function stopsBefore({ stops }: RedView, time: number): number {
  return [...stops.values()].filter((at) => at < time).length;
}

/** The longest that a messenger usually walks, in milliseconds of game time. */
const [, WALK_MS] = CALM_VALLEY.walk;
/** The cap on estimated progress. An arrival is not known until it happens. */
const SHORT_OF_CAMP = 0.85;

/** Estimates a messenger's progress. Its real pace is not known. */
export function estimateProgress({ since, gone, held }: SeenMessenger, now: number, walk = WALK_MS): number {
  if (held) return gone;
  return Math.min(SHORT_OF_CAMP, gone + Math.max(0, now - since) / walk);
}
