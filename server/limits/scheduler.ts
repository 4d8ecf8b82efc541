/**
 * Decides when the server starts on each request, so that a flood waits and its neighbours don't. A flood and a class
 * may share an address, so what tells them apart is the pace of each connection.
 *
 * Most of a request's cost comes later, in commits, broadcasts and garbage collection. So background work is paced by
 * how busy the whole event loop has been, rather than by timing each request.
 */
import type { Clock } from '../../shared/host/base/clock.ts';

/** `urgent` starts at once, `normal` within a short slice of each event loop turn, and `background` in spare time. */
export type Priority = 'urgent' | 'normal' | 'background';

interface Job {
  readonly priority: Priority;
  readonly start: () => void;
}

/** One connection. Its jobs start in the order of their arrival, whatever their priority. */
export interface Lane {
  readonly address: string;
  readonly jobs: Job[];
}

const SLICE_MS = 2;
/** The most spare time that can be saved up, and the most that can be owed. */
const CREDIT_MS = 10;
const DEBT_MS = 30;
/** A lane that has waited this long goes ahead without spare time, well before a page would give up. */
const LONGEST_WAIT_MS = 3000;

export class Scheduler {
  readonly #clock: Clock;
  readonly #share: number;
  readonly #normal = new RoundRobin();
  readonly #background = new RoundRobin();
  /** The busy time at which this turn's slice ends. Null until the slice has begun. */
  #sliceEnd: number | null = null;
  #isPaused = false;
  #spare = { ms: CREDIT_MS, at: 0, busy: 0 };

  /** Background work waits while the server is busy for more than `share` of the time. */
  constructor(clock: Clock, share: number) {
    this.#clock = clock;
    this.#share = share;
  }

  /** On a quiet server, the job starts before this returns. */
  add(lane: Lane, priority: Priority, start: () => void): void {
    if (priority === 'urgent' && lane.jobs.length === 0) return start();
    lane.jobs.push({ priority, start });
    this.#enqueue(lane);
    this.#drain();
  }

  /** Adds a job that has no lane, such as an HTTP request. Returns a function that cancels it. */
  addOne(address: string, priority: Priority, start: () => void): () => void {
    const lane: Lane = { address, jobs: [] };
    this.add(lane, priority, start);
    return () => this.#remove(lane);
  }

  /** A client may send a last command and hang up, so its jobs start now, as far as the first background job. */
  close(lane: Lane): void {
    for (const { priority, start } of this.#remove(lane)) {
      if (priority === 'background') return;
      start();
    }
  }

  #remove(lane: Lane): readonly Job[] {
    this.#normal.delete(lane);
    this.#background.delete(lane);
    return lane.jobs.splice(0);
  }

  #enqueue(lane: Lane): void {
    const [next] = lane.jobs;
    if (next !== undefined)
      (next.priority === 'background' ? this.#background : this.#normal).add(lane, this.#clock.now());
  }

  #drain(): void {
    while (this.#sliceEnd === null || this.#busy() < this.#sliceEnd) {
      const lane = this.#nextInBackground() ?? this.#normal.take();
      if (lane === undefined) return;
      this.#beginSlice();
      const job = lane.jobs.shift();
      this.#enqueue(lane);
      job?.start();
    }
  }

  #beginSlice(): void {
    if (this.#sliceEnd !== null) return;
    this.#sliceEnd = this.#busy() + SLICE_MS;
    this.#clock.soon(() => {
      this.#sliceEnd = null;
      this.#drain();
    });
  }

  /** A job that starts with no time to spare is followed by a pause. */
  #nextInBackground(): Lane | undefined {
    const at = this.#clock.now();
    if (this.#isPaused) return this.#background.take(at - LONGEST_WAIT_MS);
    const lane = this.#background.take();
    if (lane === undefined) return undefined;
    const [busy, before] = [this.#busy(), this.#spare];
    const earned = this.#share * (at - before.at) - (busy - before.busy);
    const ms = Math.max(-DEBT_MS, Math.min(CREDIT_MS, before.ms + earned));
    this.#spare = { ms, at, busy };
    if (ms < 0) {
      this.#isPaused = true;
      this.#clock.after(Math.min(LONGEST_WAIT_MS, -ms / this.#share), () => {
        this.#isPaused = false;
        this.#drain();
      });
    }
    return lane;
  }

  #busy(): number {
    return this.#clock.busy?.() ?? 0;
  }
}

/** Addresses take turns, and so do the lanes of each address. */
class RoundRobin {
  /** Each lane has the time at which it joined the line. */
  readonly #byAddress = new Map<string, Map<Lane, number>>();

  add(lane: Lane, now: number): void {
    const lanes = this.#byAddress.get(lane.address) ?? new Map<Lane, number>();
    if (!lanes.has(lane)) this.#byAddress.set(lane.address, lanes.set(lane, now));
  }

  delete(lane: Lane): void {
    const lanes = this.#byAddress.get(lane.address);
    lanes?.delete(lane);
    if (lanes?.size === 0) this.#byAddress.delete(lane.address);
  }

  /** Removes the next lane that had joined by this time. */
  take(joinedBy = Infinity): Lane | undefined {
    for (const [address, lanes] of this.#byAddress) {
      const [first] = lanes;
      if (first === undefined || first[1] > joinedBy) continue;
      this.#byAddress.delete(address);
      this.#byAddress.set(address, lanes);
      this.delete(first[0]);
      return first[0];
    }
    return undefined;
  }
}
