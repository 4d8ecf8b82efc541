/**
 * The countdown from the end of one game to the start of the next. It isn't stored, so after a restart it begins again, and a
 * host whose countdown was running must start the game again.
 */
import { modeOf } from '../../engine/game/mode.ts';
import { NEXT_GAME_NOTICE_MS } from '../../engine/room/battle.ts';
import { MAX_READY_WAIT_MS, PREVIEW_MS, READY_WAIT_MS } from '../../engine/room/campaign.ts';
import type { RoomCommand } from '../../engine/room/commands.ts';
import type { Member } from '../../engine/room/events.ts';
import { awaitsHost } from '../../engine/room/parts/intermission.ts';
import { seatOrRedOf } from '../../engine/room/parts/members.ts';
import type { Clock } from '../base/clock.ts';
import type { OnCommit } from '../base/stream-writer.ts';
import type { RoomPresence } from './room-presence.ts';
import type { UncommittedRoom } from './uncommitted-room.ts';

type Start = Extract<RoomCommand, { type: 'start' }>;
type Presence = Pick<RoomPresence, 'changed' | 'tabsOf'>;

interface CountdownCallbacks {
  readonly isOnHold: () => boolean;
  readonly tellClass: () => void;
  readonly arrange: (member: Member, id: string, command: RoomCommand, answer: OnCommit) => void;
}

export class Countdown {
  readonly #clock: Clock;
  readonly #pending: UncommittedRoom;
  readonly #presence: Presence;
  readonly #room: CountdownCallbacks;
  /** The clock's time at which the result has been shown for long enough. */
  #nextAt: number | null = null;
  /** The clock's time at which the last game ended. Null if that was before the room was loaded. */
  #dawnAt: number | null = null;
  /** Those who were gone at dawn. Anybody who disconnects later may only be reloading, and is waited for. */
  #goneAtDawn: readonly Member[] = [];
  #wasPlaying = false;
  #isPreviewing = false;
  /** The host's `start` command, deferred until its countdown ends. */
  #noticed: Start | null = null;
  #cancel: (() => void) | null = null;

  constructor(clock: Clock, pending: UncommittedRoom, presence: Presence, room: CountdownCallbacks) {
    this.#clock = clock;
    this.#pending = pending;
    this.#presence = presence;
    this.#room = room;
  }

  /** Milliseconds until the next game. Null if none is coming. */
  get nextIn(): number | null {
    return this.#nextAt === null ? null : Math.max(0, this.#nextAt - this.#clock.now());
  }

  get sinceDawn(): number | null {
    return this.#dawnAt === null ? null : this.#clock.now() - this.#dawnAt;
  }

  /** Whether the room's class may start the next game now. */
  get isReady(): boolean {
    const { playing, state } = this.#pending;
    return !playing && ((!state.intermission && !this.#isPreviewing) || this.nextIn === 0);
  }

  /** Counts down to the night for which the room's class has just set it up. */
  preview(): void {
    this.#isPreviewing = true;
    this.stop();
    this.update();
  }

  /** Returns true if the command has to wait for a countdown, after which it is sent again without `notice`. */
  giveNotice({ notice, ...start }: Start): boolean {
    if (!notice || !awaitsHost(this.#pending.state) || !this.#hasReaders()) return false;
    this.#noticed = start;
    this.update();
    return true;
  }

  withdrawNotice(): void {
    if (this.#noticed === null) return;
    this.#noticed = null;
    this.stop();
    this.#presence.changed();
  }

  update(): void {
    const { playing, state } = this.#pending;
    if (this.#wasPlaying && !playing) {
      this.#dawnAt = this.#clock.now();
      this.#goneAtDawn = [...state.members.keys()].filter((member) => this.#presence.tabsOf(member) === 0);
    }
    this.#wasPlaying = playing;
    if (playing || modeOf(state.settings) !== 'campaign') this.#isPreviewing = false;
    if (playing) this.#noticed = null;
    const wait = this.#room.isOnHold() ? null : this.#longestWait();
    if (wait === null) this.stop();
    else if (wait < (this.nextIn ?? Infinity)) {
      this.stop();
      this.#nextAt = this.#clock.now() + wait;
      this.#cancel = this.#clock.after(wait, this.#advance);
      this.#presence.changed();
    }
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = null;
    this.#nextAt = null;
  }

  /** The longest that the countdown to the next game may still be. Null while there is no reason to start it. */
  #longestWait(): number | null {
    const { state } = this.#pending;
    if (this.#noticed !== null) return this.#hasReaders() ? NEXT_GAME_NOTICE_MS : 0;
    if (this.#isPreviewing) return PREVIEW_MS / state.speed;
    if (!state.intermission) return null;
    // Bots don't play on by themselves once every player has gone.
    const hasPlayer = [...state.chairs.values()].some(({ member, bot }) => member !== null && !bot);
    if (state.series !== undefined) return this.#areAllReady() ? 0 : READY_WAIT_MS;
    const programs = new Set([...state.chairs.values()].flatMap(({ member, program }) => (program ? [member] : [])));
    const players = [...state.members.keys()].filter((one) => seatOrRedOf(state, one) !== null && !programs.has(one));
    const ready = players.filter((one) => state.ready.includes(one)).length;
    const awaited = players.filter((one) => !state.ready.includes(one) && !this.#wasGoneAtDawn(one)).length;
    if (ready === 0) return state.class !== null && hasPlayer ? READY_WAIT_MS : null;
    if (awaited === 0) return 0;
    return state.class !== null || ready >= awaited ? READY_WAIT_MS : MAX_READY_WAIT_MS;
  }

  /** Whether a person other than the host is connected, and hasn't said that they are ready. */
  #hasReaders(): boolean {
    const { members, chairs, host, ready } = this.#pending.state;
    const programs = [...chairs.values()].flatMap(({ member, program }) => (program ? [member] : []));
    const done = new Set([host, ...ready, ...programs]);
    return [...members.keys()].some((one) => !done.has(one) && this.#presence.tabsOf(one) > 0);
  }

  /** Nobody waits for a player whose seat a bot was still playing at dawn. */
  #areAllReady(): boolean {
    const { chairs, ready } = this.#pending.state;
    const players = [...chairs.values()].flatMap(({ member, program, bot }) =>
      member === null || program || bot ? [] : [member],
    );
    return ready.length > 0 && players.every((one) => ready.includes(one) || this.#wasGoneAtDawn(one));
  }

  #wasGoneAtDawn(member: Member): boolean {
    return this.#goneAtDawn.includes(member) && this.#presence.tabsOf(member) === 0;
  }

  readonly #advance = (): void => {
    const { state } = this.#pending;
    // A timer may fire a moment early.
    this.#nextAt = this.#clock.now();
    if (state.class !== null) this.#room.tellClass();
    else if (state.host !== null && this.#noticed !== null) {
      this.#room.arrange(state.host, `after-${state.session}`, this.#noticed, (refusal) => {
        if (refusal !== null) this.withdrawNotice();
      });
    } else if (state.host !== null && state.intermission) {
      this.#room.arrange(state.host, `after-${state.session}`, { type: 'start' }, () => undefined);
    }
  };
}
