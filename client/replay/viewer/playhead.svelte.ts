/** A replay's position: an event of the session, and a game time between that event and the next. */
import { prefersReducedMotion } from 'svelte/motion';
import { countUpTo } from '#shared/engine/replay/value-timeline.ts';
import { adjacentStop } from '#shared/engine/replay/steps.ts';

/** Playback speeds, as multiples of the original speed. */
export const PLAYBACK_SPEEDS = [0.5, 1, 2, 4, 8, 16] as const;

/** The longest wait for the next event, in milliseconds of game time. The diagram folds time in the same way. */
const LONGEST_WAIT = 8000;

/** The longest that playback takes to reach the next turning point, in milliseconds. */
const WALK = 1800;
/** The pause to read a turning point's caption, in milliseconds. */
const READ = 3200;

// In a game of more than `LONG` events, each pixel of a drag shows a new round, so redraws are `BETWEEN_PICTURES` ms
// apart. Nobody can read more than a dozen a second.
const LONG = 1000;
const BETWEEN_PICTURES = 80;

export class Playhead {
  /** The last event that has happened; 0 before the first. */
  seq = $state(0);
  /** Game time, in milliseconds. */
  moment = $state(0);
  playing = $state(false);
  speed = $state<number>(1);
  dragged = $state(false);
  #halts: readonly number[] = [];
  /** The current stretch of playback. `to`: the event to pause at. `pace`: game time per millisecond. `wait`: the pause first. */
  #leg = { to: 0, pace: 1, wait: 0 };
  readonly #seqs: readonly number[];
  readonly #times: readonly number[];
  #frame = 0;
  #lastFrameAt = 0;
  /** Game time during playback. It equals `moment`, except with reduced motion, where `moment` jumps from event to event. */
  #clock = 0;

  constructor(events: readonly { readonly seq: number; readonly at: number }[]) {
    this.#seqs = events.map(({ seq }) => seq);
    this.#times = events.map(({ at }) => at);
  }

  get last(): number {
    return this.#seqs.at(-1) ?? 0;
  }

  /** Seeks to right after an event, or to a `moment` between it and the next one. */
  seek(seq: number, moment?: number): void {
    this.#goTo(countUpTo(this.#seqs, seq), moment);
  }

  /** Pauses right after an event. */
  go(seq: number): void {
    this.pause();
    this.seek(seq);
  }

  /** Follows the slider. A pointer can move many times in one frame, and only its last position is worth drawing. */
  slide(seq: number): void {
    this.pause();
    const draw = (now: number): void => {
      const isEarly = this.dragged && this.#seqs.length > LONG && now - this.#lastFrameAt < BETWEEN_PICTURES;
      if (isEarly) {
        this.#frame = requestAnimationFrame(draw);
        return;
      }
      this.#lastFrameAt = now;
      this.seek(seq);
    };
    if (this.dragged) this.#frame = requestAnimationFrame(draw);
    else this.seek(seq);
  }

  /** Seeks to the next or previous event in `steps`, an ascending list of seqs. */
  step(steps: readonly number[], by: 1 | -1): void {
    this.go(adjacentStop(steps, this.seq, by));
  }

  toggle(halts: readonly number[]): void {
    if (this.playing) this.pause();
    else this.play(halts);
  }

  /** Pauses for a while at each of `halts`. At the end, playback restarts from the beginning. */
  play(halts: readonly number[]): void {
    if (this.playing) return;
    if (this.seq >= this.last) this.seek(0);
    this.playing = true;
    this.#halts = halts;
    this.#startLeg(0);
    this.#lastFrameAt = performance.now();
    this.#frame = requestAnimationFrame(this.#tick);
  }

  pause(): void {
    this.playing = false;
    cancelAnimationFrame(this.#frame);
  }

  changeSpeed(by: 1 | -1): void {
    const at = PLAYBACK_SPEEDS.findIndex((speed) => speed >= this.speed);
    this.speed = PLAYBACK_SPEEDS[at + by] ?? this.speed;
  }

  #goTo(count: number, moment?: number): void {
    this.seq = this.#seqs[count - 1] ?? 0;
    this.moment = moment ?? this.#times[count - 1] ?? 0;
    this.#clock = this.moment;
  }

  #startLeg(wait: number): void {
    const to = this.#halts.find((seq) => seq > this.seq) ?? this.last;
    const time = (this.#times[countUpTo(this.#seqs, to) - 1] ?? 0) - this.moment;
    this.#leg = { to, pace: Math.max(1, time / WALK), wait };
  }

  readonly #tick = (now: number): void => {
    const passed = Math.max(0, now - this.#lastFrameAt) * this.speed;
    this.#lastFrameAt = now;
    const { to, pace, wait } = this.#leg;
    if (wait > 0) this.#leg.wait -= passed;
    else this.#advance(passed * pace, countUpTo(this.#seqs, to));
    if (this.seq >= this.last) return this.pause();
    if (this.seq >= this.#leg.to) this.#startLeg(READ);
    this.#frame = requestAnimationFrame(this.#tick);
  };

  /** Advances the game time, but not beyond the first `most` events. */
  #advance(time: number, most: number): void {
    const next = this.#times[countUpTo(this.#seqs, this.seq)] ?? this.#times.at(-1) ?? 0;
    const clock = Math.min(Math.max(this.#clock + time, next - LONGEST_WAIT), this.#times[most - 1] ?? 0);
    const count = Math.min(most, countUpTo(this.#times, clock));
    // With reduced motion, the replay jumps from event to event and does not animate messengers.
    this.#goTo(count, prefersReducedMotion.current ? undefined : clock);
    this.#clock = clock;
  }
}
