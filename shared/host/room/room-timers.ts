/**
 * The timers of a room that plays missions or battles: a bot takes over from a player who holds up the game, a planned
 * raid happens, and the next game starts after the result. Nothing here is stored, so after a restart the timers begin
 * again, and a host whose countdown was running must start the game again.
 */
import { SHORTEST_ACTIVITY_MS } from '../../class/state/counting.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { MAX_READY_WAIT_MS, PREVIEW_MS, READY_WAIT_MS } from '../../engine/room/campaign.ts';
import { BOT_TAKEOVER_MS, NEXT_GAME_NOTICE_MS } from '../../engine/room/battle.ts';
import type { RoomCommand } from '../../engine/room/commands.ts';
import type { Member } from '../../engine/room/events.ts';
import { awaitsHost, seatOf, seatOrRedOf } from '../../engine/room/state.ts';
import type { Clock } from '../base/clock.ts';
import type { OnCommit } from '../base/stream-writer.ts';
import type { RunningGame } from './game.ts';
import type { RoomPresence } from './room-presence.ts';
import type { UncommittedRoom } from './uncommitted-room.ts';

/** Milliseconds of game time until a bot takes over a due move from an idle player, and from an absent one. */
const COVER_AFTER = { idle: 60_000, absent: 15_000 };
/** A battle has no clock, so among friends it waits for anyone who is connected. */
const COVER_IN_BATTLE = { idle: Infinity, absent: 30_000 };
/** A turn of a match has a clock, and is checked more often. */
const COVER_IN_TURN = { idle: 20_000, absent: 8000 };
const CHECK_MS = { usual: 5000, inTurn: 1000 };
/** The longest that a host can pause a campaign among friends, in milliseconds. */
const PAUSE_MS = 120_000;

type Start = Extract<RoomCommand, { type: 'start' }>;
type Presence = Pick<RoomPresence, 'changed' | 'tabsOf'>;

interface MissionCallbacks {
  readonly isStalled: () => boolean;
  readonly isOnHold: () => boolean;
  readonly tellClass: () => void;
  readonly arrange: (member: Member, id: string, command: RoomCommand, answer: OnCommit) => void;
}

export class RoomTimers {
  readonly #clock: Clock;
  readonly #pending: UncommittedRoom;
  readonly #presence: Presence;
  readonly #room: MissionCallbacks;
  /** The game time since which each seat has had a move to make. */
  readonly #dueSince = new Map<Seat, number>();
  /** The game time at which each member last took their seat back from a bot, in the running game. */
  readonly coveredUntil = new Map<Member, number>();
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
  #pausedAt: number | null = null;
  #stopChecking: (() => void) | null = null;
  #stopCountdown: (() => void) | null = null;

  constructor(clock: Clock, pending: UncommittedRoom, presence: Presence, room: MissionCallbacks) {
    this.#clock = clock;
    this.#pending = pending;
    this.#presence = presence;
    this.#room = room;
  }

  /** Milliseconds until the next mission. Null if none is coming. */
  get nextIn(): number | null {
    return this.#nextAt === null ? null : Math.max(0, this.#nextAt - this.#clock.now());
  }

  get sinceDawn(): number | null {
    return this.#dawnAt === null ? null : this.#clock.now() - this.#dawnAt;
  }

  /** Whether the room's class may start the next mission now. */
  get isReady(): boolean {
    const { playing, state } = this.#pending;
    return !playing && ((!state.intermission && !this.#isPreviewing) || this.nextIn === 0);
  }

  /** Counts down to the night for which the room's class has just set it up. */
  preview(): void {
    this.#isPreviewing = true;
    this.#endCountdown();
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
    this.#endCountdown();
    this.#presence.changed();
  }

  update(): void {
    const { playing, game, state } = this.#pending;
    const isLive = !this.#room.isOnHold();
    if (this.#wasPlaying && !playing) {
      this.#dawnAt = this.#clock.now();
      this.#goneAtDawn = [...state.members.keys()].filter((member) => this.#presence.tabsOf(member) === 0);
      if (isLive && state.keepsBots && game !== null) this.#coverOverdue(game);
    }
    this.#wasPlaying = playing;
    if (isLive && playing && game?.header.campaign !== undefined) this.#raidIfDue();
    if (isLive && playing && (game?.header.mission ?? game?.header.battle) !== undefined)
      this.#stopChecking ??= this.#clock.after(game?.header.match ? CHECK_MS.inTurn : CHECK_MS.usual, this.#check);
    else this.#endChecks();
    if (playing || !state.settings.campaign) this.#isPreviewing = false;
    if (playing) this.#noticed = null;
    const wait = isLive ? this.#countdownLimit() : null;
    if (wait === null) this.#endCountdown();
    else if (wait < (this.nextIn ?? Infinity)) {
      this.#endCountdown();
      this.#nextAt = this.#clock.now() + wait;
      this.#stopCountdown = this.#clock.after(wait, this.#advance);
      this.#presence.changed();
    }
  }

  /** The longest that the countdown to the next mission may still be. Null while there is no reason to start it. */
  #countdownLimit(): number | null {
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

  /** Takes a member's seat back from a bot when they try a move or reopen the room. A player who was idle must move. */
  noteActivity(member: Member, what: 'move' | 'entry'): void {
    const { state } = this.#pending;
    const seat = (state.settings.mission ?? state.settings.battle) === undefined ? null : seatOf(state, member);
    if (seat === null) return;
    // In a class's battle, reconnecting doesn't reset the timer, so that a flaky connection can't keep the others waiting.
    if (what === 'move' || state.series === undefined) this.#dueSince.delete(seat);
    if (state.chairs.get(seat)?.bot !== true || this.#room.isStalled()) return;
    if (what === 'entry' && state.idle?.includes(member)) return;
    const { playing, game } = this.#pending;
    if (playing && game !== null) this.coveredUntil.set(member, game.now());
    this.#setBot(seat, false);
  }

  /** Resets the move timers after a server standstill, because every player has to reconnect first. */
  restartWaits(): void {
    this.#dueSince.clear();
  }

  stop(): void {
    this.#endChecks();
    this.#endCountdown();
  }

  readonly #check = (): void => {
    this.#stopChecking = null;
    const { game, state } = this.#pending;
    if (game !== null && !this.#room.isOnHold()) {
      // A solo player in a campaign keeps nobody waiting, so no time limits apply.
      const isAlone = state.settings.campaign === true && state.class === null && state.members.size === 1;
      this.#raidIfDue();
      if (!isAlone && !game.still) this.#coverIdle(game);
      if (!isAlone && state.settings.campaign && state.class === null) this.#limitPause(game);
    }
    this.update();
  };

  #coverIdle(game: RunningGame): void {
    const amongFriends = game.header.match ? COVER_IN_TURN : COVER_IN_BATTLE;
    const inBattle = this.#pending.state.series === undefined ? amongFriends : BOT_TAKEOVER_MS;
    const { idle, absent } = game.header.battle ? inBattle : (game.hosted.coverAfter ?? COVER_AFTER);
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
  #coverOverdue(game: RunningGame): void {
    for (const [seat, since] of this.#dueSince)
      if (game.now() - since >= SHORTEST_ACTIVITY_MS) this.#setBot(seat, true);
  }

  /** Bots don't finish a battle that everyone has left, since the network may be at fault. */
  #holdsUp(game: RunningGame, seat: Seat, member: Member): boolean {
    if (!game.header.battle) return game.hosted.isMoveDue?.(seat, game.now()) === true;
    const isHere = (one: Member): boolean => this.#presence.tabsOf(one) > 0;
    const { members, host, series } = this.#pending.state;
    const others = [...members.keys()].filter((one) => series === undefined || one !== host);
    if (!others.some(isHere)) return false;
    if (series === undefined && !game.header.match) return !isHere(member);
    const view = this.#pending.bots.viewOf(seat);
    return view !== null && Boolean(game.protocol.teaching?.playing.nextMove(view, game.now()));
  }

  #limitPause(game: RunningGame): void {
    const now = this.#clock.now();
    this.#pausedAt = game.still ? (this.#pausedAt ?? now) : null;
    if (this.#pausedAt === null || now - this.#pausedAt < PAUSE_MS) return;
    game.act({ type: 'resume' }, { role: 'host' }, null);
    this.#pending.changed();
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

  #raidIfDue(): void {
    const { game } = this.#pending;
    const seat = game === null || game.still ? null : (game.hosted.takeRaid?.() ?? null);
    if (seat === null) return;
    this.#pending.arrive();
    game?.act({ type: 'raid', seat }, { role: 'host' }, null);
    this.#pending.changed();
  }

  #setBot(seat: Seat, bot: boolean): void {
    const before = this.#pending.state;
    const idle = bot && before.keepsBots && this.#presence.tabsOf(before.chairs.get(seat)?.member ?? '') > 0;
    this.#pending.add([{ type: 'manned', seat, bot, ...(idle && { idle }) }], null);
    this.#pending.seatInGame(before);
    this.#pending.changed();
  }

  #endChecks(): void {
    this.#stopChecking?.();
    this.#stopChecking = null;
    this.#dueSince.clear();
    this.coveredUntil.clear();
    this.#pausedAt = null;
  }

  #endCountdown(): void {
    this.#stopCountdown?.();
    this.#stopCountdown = null;
    this.#nextAt = null;
  }
}
