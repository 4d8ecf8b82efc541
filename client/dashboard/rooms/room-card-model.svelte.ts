/**
 * The state of a room's card. The log may grow a hundred times a second. The card reads new events a few times a
 * second, and updates only the values that changed.
 */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { Seat } from '../../../shared/game/seats.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import type { ClassModel } from '../../class/class-model.svelte.ts';
import type { ClassProtocols, ClassProtocol } from '../../class/class-protocols.ts';
import { m } from '../../i18n/generated/messages.js';
import { playerAt } from './seat-options.ts';
import type { RoomModel } from '../../play/room-model.svelte.ts';
import type { WatchedGame } from '../../../shared/diagram/watched-game.ts';
import { summaryOf, follow, newTrace, type RoomSummary, type SummaryFold } from './room-summary.ts';
import { protocolIdOf, protocolIn } from '../../../shared/game/protocol-id.ts';

const LOOK_MS = 500;
const DRAW_MS = 1000;
const TURNS = 4;

export interface Away {
  readonly seat: Seat;
  readonly seconds: number;
}

interface Drawn {
  readonly session: string;
  /** The game's own. The room may already be set up for another protocol. */
  readonly setting: WatchedGame['setting'];
  readonly seen: WatchedGame['seen'];
  readonly upTo: number;
  readonly now: number;
}

export class RoomCardModel {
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
  /** The room was shown in full, so its card takes the focus back. */
  wasOpen = false;
  readonly #protocols: ClassProtocols;
  #trace: SummaryFold = newTrace();
  #watched: WatchedGame | null = null;
  /** This time and those below come from performance.now(). */
  #drawAgain = 0;
  #gone: readonly (readonly [seat: Seat, since: number])[] = [];

  constructor(protocols: ClassProtocols, code: string, model: RoomModel) {
    this.#protocols = protocols;
    this.code = code;
    this.model = model;
  }

  /** The protocol of the room's game. */
  get protocol(): ClassProtocol {
    return protocolIn(this.#protocols, this.summary ?? this.#trace.settings);
  }

  /** A word or two for how the game stands. */
  get outcomeWords(): string {
    const { summary } = this;
    if (summary === null) return m.board_entering();
    if (summary.phase === 'lobby') return m.board_lobby();
    return summary.outcome === null ? m.board_playing() : this.protocol.dashboard.rooms.outcomeWords(summary);
  }

  look(desk: DeskView): void {
    const at = performance.now();
    // For a student whom this page did not see leave.
    const awayFor = (seat: Seat) => playerAt(desk, this.code, seat)?.awayFor ?? 0;
    this.number = desk.rooms.indexOf(this.code) + 1;
    const { view } = this.model;
    if (view === null) return;
    const watched = this.model.watch?.game ?? null;
    // The game changed, or the same game is read again from its beginning.
    if (watched !== this.#watched)
      this.#trace = newTrace({ ...view.settings, protocol: protocolIdOf(view.game?.header ?? view) });
    this.#watched = watched;
    if (watched !== null)
      follow(protocolIn(this.#protocols, this.#trace.settings).dashboard.rooms, this.#trace, watched);
    this.now = this.model.now();
    this.drawn = this.#draw(watched, at);
    const summary = kept(this.summary, summaryOf(view, watched, this.#trace, this.now));
    this.summary = summary;
    this.#gone = summary.away.map(
      (seat) => this.#gone.find(([one]) => one === seat) ?? [seat, at - awayFor(seat) * 1000],
    );
    const away = this.#gone.map(([seat, since]) => ({ seat, seconds: Math.floor((at - since) / 1000) }));
    this.away = kept(this.away, away);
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

/** A card lasts as long as its room, so a change of tab loses neither what it has read nor the reminders sent. */
const CARDS = new WeakMap<RoomModel, RoomCardModel>();

/** The cards of a class's rooms, in order. They are kept up to date while the calling component is mounted. */
export function watchRooms(
  protocols: ClassProtocols,
  of: () => { readonly model: Pick<ClassModel, 'rooms'>; readonly view: DeskView },
) {
  let cards = $state.raw<readonly RoomCardModel[]>([]);
  $effect.pre(() => {
    const { model, view } = of();
    cards = view.rooms.flatMap((code) => {
      const room = model.rooms.get(code);
      if (room !== undefined && !CARDS.has(room)) CARDS.set(room, new RoomCardModel(protocols, code, room));
      return (room && CARDS.get(room)) ?? [];
    });
    function look(): void {
      for (const card of cards) card.look(view);
    }
    untrack(look);
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  });
  return () => cards;
}
