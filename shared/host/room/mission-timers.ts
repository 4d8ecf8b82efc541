/**
 * The timers of a room that plays missions: a bot covers for a player who holds up the game, a planned raid strikes, and the next mission
 * follows the result. They keep nothing durable, so after a restart both waits begin again.
 */
import type { Seat } from '../../game/seats.ts';
import type { RoomCommand } from '../../room/commands.ts';
import type { Member } from '../../room/events.ts';
import { RESULT_MS } from '../../room/missions.ts';
import { seatOf } from '../../room/state.ts';
import type { Answer } from '../base/stream-writer.ts';
import type { RoomPresence } from './room-presence.ts';
import type { PendingOwner, UncommittedRoom } from './uncommitted-room.ts';

/** Milliseconds of game time that a move may be due, if its player has the room open and if not. */
const IDLE_MS = 60_000;
const ABSENT_MS = 15_000;
const CHECK_MS = 5000;

interface TimedRoom extends Pick<PendingOwner, 'deps' | 'waiting' | 'changed'> {
  readonly stalled: boolean;
  readonly presence: Pick<RoomPresence, 'changed' | 'tabsOf' | 'presenter'>;
  readonly tellClass: () => void;
  readonly arrange: (member: Member, id: string, command: RoomCommand, answer: Answer) => void;
}

export class MissionTimers {
  readonly #room: TimedRoom;
  readonly #pending: UncommittedRoom;
  /** The game time since which each seat has had a move to make. */
  readonly #dueSince = new Map<Seat, number>();
  /** The clock's time at which the result has been shown for long enough. */
  #nextAt: number | null = null;
  #stopChecking: (() => void) | null = null;
  #stopCountdown: (() => void) | null = null;

  constructor(room: TimedRoom, pending: UncommittedRoom) {
    this.#room = room;
    this.#pending = pending;
  }

  /** Milliseconds until the next mission. Null if none is coming. */
  get nextIn(): number | null {
    return this.#nextAt === null ? null : Math.max(0, this.#nextAt - this.#room.deps.clock.now());
  }

  /** Whether the room's class may start the next mission now. */
  get isReady(): boolean {
    const { playing, state } = this.#pending;
    return !playing && (state.intermission === null || this.nextIn === 0);
  }

  /** Starts and stops the timers to match the room's state. */
  update(): void {
    const { playing, game, state } = this.#pending;
    const { clock } = this.#room.deps;
    const isLive = !this.#room.waiting;
    if (isLive && playing && game?.header.mission !== undefined)
      this.#stopChecking ??= clock.after(CHECK_MS, this.#check);
    else this.#endChecks();
    // Bots don't play on by themselves once every player has gone.
    const hasPlayer = [...state.chairs.values()].some(({ member, bot }) => member !== null && !bot);
    if (!isLive || state.intermission !== 'counting' || !hasPlayer) this.#endCountdown();
    else if (this.#nextAt === null) {
      this.#nextAt = clock.now() + RESULT_MS;
      this.#stopCountdown = clock.after(RESULT_MS, this.#advance);
      this.#room.presence.changed();
    }
  }

  /** The member has tried a move or reopened the room. That takes their seat back from a bot. */
  noteActivity(member: Member): void {
    const { state } = this.#pending;
    const seat = state.settings.mission === undefined ? null : seatOf(state, member);
    if (seat === null) return;
    this.#dueSince.delete(seat);
    if (state.chairs.get(seat)?.bot === true && !this.#room.stalled) this.#man(seat, false);
  }

  /** A host who ends a mission by hand also decides when the next one starts. */
  noteEnd(): void {
    const { state } = this.#pending;
    if (state.settings.mission === undefined || state.class !== null) return;
    this.#pending.runInternal({ type: 'close' });
    this.#pending.add([{ type: 'lingered' }], null);
  }

  stop(): void {
    this.#endChecks();
    this.#endCountdown();
  }

  readonly #check = (): void => {
    this.#stopChecking = null;
    const { game, state } = this.#pending;
    if (game !== null && !game.still && !this.#room.waiting) {
      const raided = game.hosted.takeRaid?.() ?? null;
      if (raided !== null) this.#raid(raided);
      for (const [seat, { member, bot }] of state.chairs) {
        if (member === null || bot || game.hosted.isMoveDue?.(seat) !== true) {
          this.#dueSince.delete(seat);
          continue;
        }
        const since = this.#dueSince.get(seat) ?? game.now();
        this.#dueSince.set(seat, since);
        if (game.now() - since >= (this.#room.presence.tabsOf(member) > 0 ? IDLE_MS : ABSENT_MS)) this.#man(seat, true);
      }
    }
    this.update();
  };

  readonly #advance = (): void => {
    const { state } = this.#pending;
    // A timer may fire a moment early.
    this.#nextAt = this.#room.deps.clock.now();
    if (state.class !== null) this.#room.tellClass();
    else if (state.host !== null && state.intermission === 'counting') {
      const type = this.#room.presence.presenter.cursor === null ? 'start' : 'linger';
      this.#room.arrange(state.host, `after-${state.session}`, { type }, () => undefined);
    }
  };

  #raid(seat: Seat): void {
    this.#pending.arrive();
    this.#pending.game?.act({ type: 'raid', seat }, { role: 'host' }, null);
    this.#room.changed();
  }

  #man(seat: Seat, bot: boolean): void {
    const before = this.#pending.state;
    this.#pending.add([{ type: 'manned', seat, bot }], null);
    this.#pending.seatInGame(before);
    this.#room.changed();
  }

  #endChecks(): void {
    this.#stopChecking?.();
    this.#stopChecking = null;
    this.#dueSince.clear();
  }

  #endCountdown(): void {
    this.#stopCountdown?.();
    this.#stopCountdown = null;
    this.#nextAt = null;
  }
}
