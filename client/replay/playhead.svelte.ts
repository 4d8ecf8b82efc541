/** A replay's position: an event of the session, and a game time between that event and the next. */
import { prefersReducedMotion } from 'svelte/motion';
import { countUpTo } from '../../shared/replay/value-timeline.ts';
import { stepFrom } from '../../shared/replay/steps.ts';

/** Playback speeds, as multiples of the original speed. */
export const SPEEDS = [0.5, 1, 2, 4, 8, 16] as const;

/** The longest wait for the next event, in milliseconds of game time. The diagram folds time in the same way. */
const LONGEST_WAIT = 8000;

interface Stamped {
  readonly seq: number;
  readonly at: number;
}

export class Playhead {
  /** The last event that has happened; 0 before the first. */
  seq = $state(0);
  /** Game time, in milliseconds. */
  moment = $state(0);
  playing = $state(false);
  speed = $state<number>(1);
  readonly #seqs: readonly number[];
  readonly #times: readonly number[];
  #frame = 0;
  #before = 0;
  /** Game time during playback. It equals `moment`, unless `moment` waits for the next event. */
  #clock = 0;

  constructor(events: readonly Stamped[]) {
    this.#seqs = events.map(({ seq }) => seq);
    this.#times = events.map(({ at }) => at);
  }

  get last(): number {
    return this.#seqs.at(-1) ?? 0;
  }

  get ends(): number {
    return this.#times.at(-1) ?? 0;
  }

  /** Seeks to right after an event. */
  seek(seq: number): void {
    this.#goTo(countUpTo(this.#seqs, seq));
  }

  /** Seeks to a game time. All events up to that time count as past. */
  seekTime(moment: number): void {
    const by = Math.min(Math.max(0, moment), this.ends);
    this.#goTo(countUpTo(this.#times, by), by);
  }

  /** Seeks to a time between an event and the next one. */
  seekBetween(seq: number, moment: number): void {
    this.#goTo(countUpTo(this.#seqs, seq), moment);
  }

  /** Seeks to the next or previous event in `steps`, an ascending list of seqs. */
  step(steps: readonly number[], by: 1 | -1): void {
    this.pause();
    this.seek(stepFrom(steps, this.seq, by));
  }

  toggle(): void {
    if (this.playing) this.pause();
    else this.play();
  }

  /** At the end, playback restarts from the beginning. */
  play(): void {
    if (this.playing) return;
    if (this.seq >= this.last) this.seek(0);
    this.playing = true;
    this.#before = performance.now();
    this.#frame = requestAnimationFrame(this.#tick);
  }

  pause(): void {
    this.playing = false;
    cancelAnimationFrame(this.#frame);
  }

  /** Selects the next faster or slower speed. */
  hasten(by: 1 | -1): void {
    const at = SPEEDS.findIndex((speed) => speed >= this.speed);
    this.speed = SPEEDS[at + by] ?? this.speed;
  }

  #goTo(count: number, moment?: number): void {
    this.seq = this.#seqs[count - 1] ?? 0;
    this.moment = moment ?? this.#times[count - 1] ?? 0;
    this.#clock = this.moment;
  }

  readonly #tick = (now: number): void => {
    const passed = Math.max(0, now - this.#before) * this.speed;
    this.#before = now;
    const next = this.#times[countUpTo(this.#seqs, this.seq)] ?? this.ends;
    const clock = Math.min(Math.max(this.#clock + passed, next - LONGEST_WAIT), this.ends);
    // With reduced motion, the replay jumps from event to event and does not animate messengers.
    if (!prefersReducedMotion.current) this.seekTime(clock);
    else {
      if (clock >= next) this.#goTo(countUpTo(this.#times, clock));
      this.#clock = clock;
    }
    if (this.seq >= this.last) this.pause();
    else this.#frame = requestAnimationFrame(this.#tick);
  };
}
