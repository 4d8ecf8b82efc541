/** The red army's view, folded from its own log: walking and captured messengers, but never their letters' content. */
import { RED_MOVE_MS, RED_MOVES, redMoveIn } from '#shared/engine/game/commands.ts';
import type { RedEvent } from '#shared/engine/game/redact.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { messengerKey } from '#shared/engine/game/state.ts';

export interface SeenMessenger {
  readonly key: string;
  readonly letter: string;
  readonly copy: number;
  readonly from: Seat;
  readonly to: Seat;
  /** When it set out. */
  readonly left: number;
  /** How long it is expected to walk. */
  readonly walk: number;
  /**
   * The estimated progress (`gone`, 0 to 1) at game time `since`. From then on the messenger walks, unless it is `held`.
   * During a hold that ends by itself, `since` lies ahead.
   */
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
  /** The keys of the messengers that were captured. */
  readonly captured: Set<string>;
  /** How much of its allowance the red army has used. What the valley does by itself costs nothing. */
  spent: number;
  arrived: number;
  /** How long the latest messengers walked, of those that nobody stopped. */
  walks: readonly number[];
  /** The game time at which each messenger was first captured, held or slowed. */
  readonly stops: Map<string, number>;
  news: MessengerUpdate | null;
  /** The seats that are down, each with the game time of its raid. */
  readonly raided: Map<Seat, number>;
}

export function newRedView(): RedView {
  return {
    walkers: new Map(),
    captured: new Set(),
    spent: 0,
    arrived: 0,
    walks: [],
    stops: new Map(),
    news: null,
    raided: new Map(),
  };
}

export function applyRedEvent(state: RedView, event: RedEvent): void {
  const move = redMoveIn(event);
  if (move !== null) state.spent += RED_MOVES[move];
  switch (event.type) {
    case 'departed': {
      const { letter, copy, from, to, at } = event;
      const key = messengerKey(event);
      const start = { left: at, walk: usualWalk(state), since: at, gone: 0, held: false, slowed: false };
      state.walkers.set(key, { key, letter, copy, from, to, ...start });
      return;
    }
    case 'diverted': {
      const before = state.walkers.get(messengerKey(event));
      if (before === undefined) return;
      const { at, held } = event;
      const isTimed = move === 'hold';
      const since = isTimed ? Math.max(at, before.since) + RED_MOVE_MS.hold : at;
      const what = held || isTimed ? 'held' : before.held ? 'goes' : 'slowed';
      const walker = { ...before, since, gone: estimateProgress(before, at), held, slowed: what === 'slowed' };
      noteStop(state, walker, at);
      state.walkers.set(walker.key, walker);
      state.news = { what, walker };
      return;
    }
    case 'delivered':
    case 'captured': {
      const key = messengerKey(event);
      const walker = state.walkers.get(key);
      if (event.type === 'captured') state.captured.add(key);
      else state.arrived += 1;
      if (walker === undefined) return;
      if (event.type === 'captured') noteStop(state, walker, event.at);
      if (!state.stops.has(key)) state.walks = [...state.walks, event.at - walker.left].slice(-WALKS_KEPT);
      state.walkers.delete(key);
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

/** The walking time that is assumed until a letter has arrived, in milliseconds of game time. */
const FIRST_GUESS_MS = 4000;
const WALKS_KEPT = 9;

/** The red army isn't told the messengers' pace, so it goes by the median of the walks that it has seen. */
function usualWalk({ walks }: RedView): number {
  return Math.max(1, walks.toSorted((a, b) => a - b)[Math.floor(walks.length / 2)] ?? FIRST_GUESS_MS);
}

/** The cap on estimated progress. An arrival is not known until it happens. */
const SHORT_OF_CAMP = 0.85;

export function estimateProgress({ since, gone, held, walk }: SeenMessenger, now: number): number {
  if (held) return gone;
  return Math.min(SHORT_OF_CAMP, gone + Math.max(0, now - since) / walk);
}
