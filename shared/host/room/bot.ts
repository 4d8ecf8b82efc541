/**
 * A bot in a seat. It sees only the seat's own log. It sends the moves of its protocol's policy at a human pace, through
 * the same checks as people. All its times are game time.
 */
import type { Move } from '../../engine/game/commands.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import type { BotPolicy } from '../../engine/room/hosting.ts';
import type { RoomSettings } from '../../engine/room/settings.ts';

export interface BotOptions {
  readonly view: Pick<PlayerView, 'down'>;
  readonly policy: BotPolicy;
  readonly pace: RoomSettings['pace'];
  /** Calls `callback` after this much game time. Returns a function that cancels the timer. */
  readonly after: (milliseconds: number, callback: () => void) => () => void;
  /** A random number, 0 ≤ x < 1. */
  readonly chance: () => number;
  readonly now: () => number;
  readonly running: () => boolean;
  /** Returns false if the move is refused. */
  readonly act: (move: Move) => boolean;
}

/** The polling interval of a bot that waits for a time-out. */
const POLL_MS = 1000;

export class Bot {
  readonly #options: BotOptions;
  #stopTimer: (() => void) | null = null;
  #thinking = false;

  constructor(options: BotOptions) {
    this.#options = options;
  }

  /** Plans the next move after a possible change, unless one is already planned. */
  wake(): void {
    if (this.#thinking || !this.#mayAct()) return;
    const { policy, pace, now, chance } = this.#options;
    if (policy.next(now()) !== null) {
      this.#thinking = true;
      this.#after(pace[0] + (pace[1] - pace[0]) * chance(), () => {
        this.#thinking = false;
        this.#actNow();
      });
    } else if (policy.hasTimeouts) {
      this.#after(POLL_MS, () => {
        this.wake();
      });
    }
  }

  stop(): void {
    this.#stopTimer?.();
    this.#stopTimer = null;
    this.#thinking = true;
  }

  /** A raided bot is woken by the event of its recovery. */
  #mayAct(): boolean {
    return this.#options.running() && !this.#options.view.down;
  }

  #actNow(): void {
    const { policy, now, act } = this.#options;
    // The planned move may be out of date by now.
    const move = this.#mayAct() ? policy.next(now()) : null;
    if (move !== null && !act(move) && policy.replan?.() === true) this.wake();
  }

  #after(milliseconds: number, callback: () => void): void {
    this.#stopTimer?.();
    this.#stopTimer = this.#options.after(milliseconds, callback);
  }
}
