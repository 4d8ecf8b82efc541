/**
 * What a room checks every few seconds in a game that ends by itself: whether a planned raid is due, a player holds up the game,
 * or a pause has lasted too long. Nothing here is stored, so after a restart the waits begin again.
 */
import { endsByItself, modeOf } from '../../engine/game/mode.ts';
import type { Clock } from '../base/clock.ts';
import type { BotCover } from './bot-cover.ts';
import type { RunningGame } from './game.ts';
import type { UncommittedRoom } from './uncommitted-room.ts';

/** A turn of a match has a clock, and is checked more often. */
const CHECK_MS = { usual: 5000, inMatch: 1000 };
/** The longest that a host can pause a campaign among friends, in milliseconds. */
const PAUSE_MS = 120_000;

export class GameChecks {
  readonly #clock: Clock;
  readonly #pending: UncommittedRoom;
  readonly #cover: BotCover;
  readonly #isOnHold: () => boolean;
  #wasPlaying = false;
  #pausedAt: number | null = null;
  #cancel: (() => void) | null = null;

  constructor(clock: Clock, pending: UncommittedRoom, cover: BotCover, isOnHold: () => boolean) {
    this.#clock = clock;
    this.#pending = pending;
    this.#cover = cover;
    this.#isOnHold = isOnHold;
  }

  update(): void {
    const { playing, game, state } = this.#pending;
    const isLive = game !== null && !this.#isOnHold();
    if (isLive && this.#wasPlaying && !playing && state.keepsBots) this.#cover.coverOverdue(game);
    this.#wasPlaying = playing;
    if (!isLive || !playing || !endsByItself(game.header)) {
      this.stop();
      return;
    }
    const mode = modeOf(game.header);
    if (mode === 'campaign') this.#raidIfDue();
    this.#cancel ??= this.#clock.after(mode === 'match' ? CHECK_MS.inMatch : CHECK_MS.usual, this.#check);
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = null;
    this.#pausedAt = null;
    this.#cover.reset();
  }

  readonly #check = (): void => {
    this.#cancel = null;
    const { game, state } = this.#pending;
    if (game !== null && !this.#isOnHold()) {
      const isFriendsCampaign = modeOf(state.settings) === 'campaign' && state.class === null;
      // A solo player in a campaign keeps nobody waiting, so no time limits apply.
      const isAlone = isFriendsCampaign && state.members.size === 1;
      this.#raidIfDue();
      if (!isAlone && !game.still) this.#cover.coverIdle(game);
      if (!isAlone && isFriendsCampaign) this.#limitPause(game);
    }
    this.update();
  };

  #limitPause(game: RunningGame): void {
    const now = this.#clock.now();
    this.#pausedAt = game.still ? (this.#pausedAt ?? now) : null;
    if (this.#pausedAt === null || now - this.#pausedAt < PAUSE_MS) return;
    game.act({ type: 'resume' }, { role: 'host' }, null);
    this.#pending.changed();
  }

  #raidIfDue(): void {
    const { game } = this.#pending;
    const seat = game === null || game.still ? null : (game.hosted.takeRaid?.() ?? null);
    if (seat === null) return;
    this.#pending.arrive();
    game?.act({ type: 'raid', seat }, { role: 'host' }, null);
    this.#pending.changed();
  }
}
