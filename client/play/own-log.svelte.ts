/** This member's own log of one game, folded as far as received. Each seat, role and game has its own log. */
import type { GameEvent } from '../../shared/game/events.ts';
import { isLoaded, loadProtocol } from '../../shared/protocols.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import type { GameView, You } from '../../shared/wire/room-view.ts';
import type { LogFrame } from '../../shared/wire/wire.ts';
import { RedGame } from './red-army-game.svelte.ts';
import { HostView } from './host-view.svelte.ts';
import { LivePlayerGame } from './live-player-game.svelte.ts';
import type { RedEvent } from '../../shared/game/redact.ts';
import { loadedPart, pagePart } from '../protocols.ts';
import type { PlayerHeader } from '../../shared/game/header.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { PlayerFold } from './player-game.ts';

export class OwnLog {
  readonly session: string;
  readonly #place: string;
  readonly #header: PlayerHeader;
  readonly #seat: Seat | null;
  readonly #isPlayer: boolean;
  readonly #isWatcher: boolean;
  readonly #events: LogFrame['events'][number][] = [];
  /** Null without a seat, and until the protocol's code has loaded. */
  play = $state.raw<LivePlayerGame | null>(null);
  /** Null for anyone but an instructor, and until the protocol's code has loaded. */
  watch = $state.raw<HostView | null>(null);
  readonly red: RedGame | null;
  /** Game time at which the last orders close; null until they are called for. */
  ends = $state.raw<number | null>(null);
  ended = false;

  constructor({ session, header }: GameView, you: You) {
    this.session = session;
    this.#place = placeOf(you);
    this.#header = header;
    this.#seat = you.seat;
    this.#isPlayer = you.role === 'player';
    this.#isWatcher = you.role === 'instructor';
    this.red = you.role === 'red' ? new RedGame() : null;
    const fold = loadedPart(header, 'player');
    if (fold !== undefined) this.#sit(fold);
    if (isLoaded(header, 'protocol')) this.#oversee();
    // The page asks again, and reports a failure.
    this.load().catch(() => undefined);
  }

  /** How many events are held. */
  get have(): number {
    return this.#events.length;
  }

  /** Loads the protocol's code that this member's fold needs, and catches up with the log. */
  async load(): Promise<void> {
    if (this.#seat !== null) this.#sit((await pagePart(this.#header, 'player')).default);
    if (this.#isWatcher) await loadProtocol(this.#header);
    this.#oversee();
  }

  #oversee(): void {
    if (!this.#isWatcher || this.watch !== null) return;
    const watch = new HostView(this.#header);
    watch.take(this.#events as readonly GameEvent[]);
    this.watch = watch;
  }

  #sit(fold: PlayerFold): void {
    if (this.#seat === null || this.play !== null) return;
    const play = new LivePlayerGame(this.#header, this.#seat, fold);
    play.take(this.#events);
    this.play = play;
  }

  /** The complete log of a finished game. Null before the end, and for a member who did not play. */
  get finished(): PlayerLog | null {
    if (!this.ended || !this.#isPlayer || this.#seat === null) return null;
    return { header: this.#header, seat: this.#seat, events: this.#events } as unknown as PlayerLog;
  }

  /** A member who changes seats for the next game still sees the last game from the old seat. */
  isOf({ session }: GameView, you: You): boolean {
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
    this.play?.take(news);
    this.watch?.take(news as readonly GameEvent[]);
    this.red?.take(news as readonly RedEvent[]);
    return true;
  }
}

function placeOf({ seat, role }: You): string {
  return seat ?? role;
}
