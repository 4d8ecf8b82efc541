/** This member's own log of one game, folded as far as received. Each seat, role and game has its own log. */
import { untrack } from 'svelte';
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import type { GameView, OwnMemberView } from '#shared/wire/room-view.ts';
import type { LogFrame } from '#shared/wire/wire.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';
import { RedArmyGame } from './red-army-game.svelte.ts';
import { HostView } from './host-view.svelte.ts';
import { LivePlayerGame } from './live-player-game.svelte.ts';
import type { RedEvent } from '#shared/engine/game/redact.ts';
import type { PlayerHeader } from '#shared/engine/game/header.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

export class OwnLog {
  readonly session: string;
  readonly #place: string;
  readonly #header: PlayerHeader;
  readonly #seat: Seat | null;
  readonly #isPlayer: boolean;
  readonly #isWatcher: boolean;
  readonly #events: LogFrame['events'][number][] = [];
  readonly #protocol: Lazy<Protocol>;
  #play: LivePlayerGame | null = null;
  #watch: HostView | null = null;
  readonly red: RedArmyGame | null;
  /** Game time at which the last orders close; null until they are called for. */
  ends = $state.raw<number | null>(null);
  ended = false;

  constructor(protocol: Lazy<Protocol>, { session, header }: GameView, you: OwnMemberView) {
    this.#protocol = protocol;
    this.session = session;
    this.#place = placeOf(you);
    this.#header = header;
    this.#seat = you.seat;
    this.#isPlayer = you.role === 'player';
    this.#isWatcher = you.role === 'instructor';
    this.red = you.role === 'red' ? new RedArmyGame() : null;
  }

  /** Where this member played. Null if they watched. */
  get played(): Seat | 'red' | null {
    return this.red === null ? this.#seat : 'red';
  }

  get have(): number {
    return this.#events.length;
  }

  /** Null without a seat, and until the protocol has loaded. */
  get play(): LivePlayerGame | null {
    const protocol = this.#protocol.value;
    if (protocol === undefined || this.#seat === null) return null;
    return (this.#play ??= this.#caughtUp(new LivePlayerGame(this.#header, this.#seat, protocol)));
  }

  /** Null for anyone but an instructor, and until the protocol has loaded. */
  get watch(): HostView | null {
    const protocol = this.#protocol.value;
    if (protocol === undefined || !this.#isWatcher) return null;
    return (this.#watch ??= this.#caughtUp(new HostView(protocol, this.#header)));
  }

  /** Applies the events so far to a new fold. Folds are created during rendering, when state may only change untracked. */
  #caughtUp<Fold extends HostView | LivePlayerGame>(fold: Fold): Fold {
    untrack(() => fold.take(this.#events as readonly GameEvent[]));
    return fold;
  }

  /** The complete log of a finished game. Null before the end, and for a member who did not play. */
  get finished(): PlayerLog | null {
    if (!this.ended || !this.#isPlayer || this.#seat === null) return null;
    return { header: this.#header, seat: this.#seat, events: this.#events } as unknown as PlayerLog;
  }

  /** A member who changes seats for the next game still sees the last game from the old seat. */
  isOf({ session }: GameView, you: OwnMemberView): boolean {
    return session === this.session && (this.ended || placeOf(you) === this.#place);
  }

  /** Returns false if the frame does not continue the received events. The caller must then enter the room again. */
  take({ session, from, events }: LogFrame): boolean {
    if (this.ended) return true;
    if (session !== this.session || from > this.have) return false;
    const news = events.slice(this.have - from);
    for (const event of news) {
      this.#events.push(event);
      if (event.type === 'dawn') this.ends = event.ends;
      if (event.type === 'ended') this.ended = true;
    }
    this.#play?.take(news);
    this.#watch?.take(news as readonly GameEvent[]);
    this.red?.take(news as readonly RedEvent[]);
    return true;
  }
}

function placeOf({ seat, role }: OwnMemberView): string {
  return seat ?? role;
}
