/** This member's own log of one game, folded as far as received. Each seat, role and game has its own log. */
import type { GameEvent } from '../../shared/paxos/play/events.ts';
import type { PlayerEvent } from '../../shared/paxos/play/redact.ts';
import type { RedEvent } from '../../shared/game/redact.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import type { GameView, You } from '../../shared/wire/room-view.ts';
import type { LogFrame } from '../../shared/wire/wire.ts';
import { LivePlayerGame } from './player-game.svelte.ts';
import { RedGame } from './red-army-game.svelte.ts';
import { HostView } from './host-view.svelte.ts';

export class OwnLog {
  readonly session: string;
  readonly #place: string;
  readonly play: LivePlayerGame | null;
  readonly watch: HostView | null;
  readonly red: RedGame | null;
  /** Game time at which the last orders close; null until they are called for. */
  ends = $state.raw<number | null>(null);
  /**
   * All events sent to a player's page, to be saved when the game is over. Null for a partner: the log is the player's.
   */
  readonly kept: PlayerEvent[] | null;
  /** How many events are held. */
  have = 0;
  ended = false;

  constructor({ session, header }: GameView, you: You) {
    this.session = session;
    this.#place = placeOf(you);
    this.kept = you.role === 'player' ? [] : null;
    this.play = you.seat === null ? null : new LivePlayerGame(header, you.seat);
    this.watch = you.role === 'instructor' ? new HostView(header) : null;
    this.red = you.role === 'red' ? new RedGame() : null;
  }

  /** The complete log of a finished game. Null before the end, and for a member who did not play. */
  get finished(): PlayerLog | null {
    const { play, kept, ended } = this;
    return ended && play !== null && kept !== null ? { header: play.header, seat: play.seat, events: kept } : null;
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
    this.have += news.length;
    for (const event of news) {
      if (event.type === 'dawn') this.ends = event.ends;
      if (event.type === 'ended') this.ended = true;
    }
    for (const event of news) this.kept?.push(event as PlayerEvent);
    this.play?.take(news as readonly PlayerEvent[]);
    this.watch?.take(news as readonly GameEvent[]);
    this.red?.take(news as readonly RedEvent[]);
    return true;
  }
}

function placeOf({ seat, role }: You): string {
  return seat ?? role;
}
