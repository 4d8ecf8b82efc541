/** Has a bot take over from a player who holds up the game, and gives the seat back when that player returns. */
import { SHORTEST_ACTIVITY_MS } from '../../class/meetings/participation/counting.ts';
import { endsByItself, isBattle, modeOf } from '../../engine/game/mode.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { BOT_TAKEOVER_MS } from '../../engine/room/battle.ts';
import type { Member } from '../../engine/room/events.ts';
import { seatOf } from '../../engine/room/parts/members.ts';
import type { RoomState } from '../../engine/room/state.ts';
import { MATCH_TAKEOVER_MS } from '../../engine/room/versus.ts';
import type { RunningGame } from './game.ts';
import type { RoomPresence } from './room-presence.ts';
import type { UncommittedRoom } from './uncommitted-room.ts';

/** Milliseconds of game time until a bot takes over a due move from an idle player, and from an absent one. */
function coverAfter(game: RunningGame, { series }: RoomState): { readonly idle: number; readonly absent: number } {
  switch (modeOf(game.header)) {
    case 'free':
    case 'lesson':
      return { idle: Infinity, absent: Infinity };
    case 'night':
    case 'campaign':
      return game.hosted.coverAfter ?? { idle: 60_000, absent: 15_000 };
    case 'story':
    case 'battle':
    case 'versus':
      // Among friends, these wait for anyone who is connected.
      return series === undefined ? { idle: Infinity, absent: 30_000 } : BOT_TAKEOVER_MS;
    case 'match':
      return MATCH_TAKEOVER_MS;
  }
}

export class BotCover {
  /** The game time at which each member last took their seat back from a bot, in the running game. */
  readonly coveredUntil = new Map<Member, number>();
  readonly #pending: UncommittedRoom;
  readonly #presence: Pick<RoomPresence, 'tabsOf'>;
  readonly #isStalled: () => boolean;
  /** The game time since which each seat has had a move to make. */
  readonly #dueSince = new Map<Seat, number>();

  constructor(pending: UncommittedRoom, presence: Pick<RoomPresence, 'tabsOf'>, isStalled: () => boolean) {
    this.#pending = pending;
    this.#presence = presence;
    this.#isStalled = isStalled;
  }

  /** Takes a member's seat back from a bot when they try a move or reopen the room. A player who was idle must move. */
  noteActivity(member: Member, what: 'move' | 'entry'): void {
    const { state } = this.#pending;
    const seat = endsByItself(state.settings) ? seatOf(state, member) : null;
    if (seat === null) return;
    // In a class's battle, reconnecting doesn't reset the timer, so that a flaky connection can't keep the others waiting.
    if (what === 'move' || state.series === undefined) this.#dueSince.delete(seat);
    if (state.chairs.get(seat)?.bot !== true || this.#isStalled()) return;
    if (what === 'entry' && state.idle?.includes(member)) return;
    const { playing, game } = this.#pending;
    if (playing && game !== null) this.coveredUntil.set(member, game.now());
    this.#setBot(seat, false);
  }

  /** Resets the move timers after a server standstill, because every player has to reconnect first. */
  restartWaits(): void {
    this.#dueSince.clear();
  }

  reset(): void {
    this.#dueSince.clear();
    this.coveredUntil.clear();
  }

  coverIdle(game: RunningGame): void {
    const { idle, absent } = coverAfter(game, this.#pending.state);
    for (const [seat, { member, bot }] of this.#pending.state.chairs) {
      if (member === null || bot || !this.#holdsUp(game, seat, member)) {
        this.#dueSince.delete(seat);
        continue;
      }
      const since = this.#dueSince.get(seat) ?? game.now();
      this.#dueSince.set(seat, since);
      if (game.now() - since >= (this.#presence.tabsOf(member) > 0 ? idle : absent)) this.#setBot(seat, true);
    }
  }

  /** Gives overdue seats to bots, so that an idle general doesn't hold up the next battle as an officer. */
  coverOverdue(game: RunningGame): void {
    for (const [seat, since] of this.#dueSince)
      if (game.now() - since >= SHORTEST_ACTIVITY_MS) this.#setBot(seat, true);
  }

  /** Bots don't finish a battle that everyone has left, since the network may be at fault. */
  #holdsUp(game: RunningGame, seat: Seat, member: Member): boolean {
    if (!isBattle(game.header)) return game.hosted.isMoveDue?.(seat, game.now()) === true;
    const isHere = (one: Member): boolean => this.#presence.tabsOf(one) > 0;
    const { members, host, series } = this.#pending.state;
    const others = [...members.keys()].filter((one) => series === undefined || one !== host);
    if (!others.some(isHere)) return false;
    if (series === undefined && modeOf(game.header) !== 'match') return !isHere(member);
    const view = this.#pending.bots.viewOf(seat);
    return view !== null && Boolean(game.protocol.teaching?.playing.nextMove(view, game.now()));
  }

  #setBot(seat: Seat, bot: boolean): void {
    const before = this.#pending.state;
    const idle = bot && before.keepsBots && this.#presence.tabsOf(before.chairs.get(seat)?.member ?? '') > 0;
    this.#pending.add([{ type: 'manned', seat, bot, ...(idle && { idle }) }], null);
    this.#pending.seatInGame(before);
    this.#pending.changed();
  }
}
