/**
 * Decides when the server starts on each request, so that a flooding client waits and others don't. A flood and a class
 * may share an address, so what tells them apart is the pace of each connection.
 *
 * Most of a request's cost comes later, in commits, broadcasts and garbage collection. So background work is paced by how
 * busy the whole event loop has been, rather than by timing each request.
 */
import type { Clock } from '#shared/host/base/clock.ts';

/** `urgent` starts at once, `normal` within a short slice of each event loop turn, and `background` in spare time. */
export type Priority = 'urgent' | 'normal' | 'background';

interface Job {
  readonly priority: Priority;
  readonly start: () => void;
}

/** One connection. Its jobs start in the order of their arrival, whatever their priority. */
export interface ConnectionLane {
  readonly address: string;
  /** It may change only while the lane is empty. */
  isInstructor?: boolean;
  readonly jobs: Job[];
}

const SLICE_MS = 2;
/** When other work makes event loop turns long, the time slice grows too. Otherwise a busy server would start one job a turn. */
const LONG_SLICE = { share: 1 / 4, mostMs: 100 };
const MAX_PER_TURN = 32;
/** The most spare time that can be saved up, and the most that can be owed. */
const CREDIT_MS = 10;
const DEBT_MS = 30;
/** A lane that has waited this long goes ahead without spare time, well before a page would give up. */
const LONGEST_WAIT_MS = 3000;

export class Scheduler {
  readonly #clock: Clock;
  readonly #share: number;
  /** Instructors get every other turn, so they don't wait behind their students. No more than that, because anybody can be one. */
  readonly #normal = { instructors: new RoundRobin(), others: new RoundRobin(), isInstructorsTurn: false };
  readonly #background = new RoundRobin();
  /** The busy time at which this turn's slice ends. Null until the slice has begun. */
  #sliceEnd: number | null = null;
  #sliceMs = SLICE_MS;
  /** How many tries to start a job are scheduled, and the busy time after the last one. */
  #tries = 0;
  #triedAt = 0;
  #isPaused = false;
  #spare = { ms: CREDIT_MS, at: 0, busy: 0 };

  /** Background work waits while the server is busy for more than `share` of the time. */
  constructor(clock: Clock, share: number) {
    this.#clock = clock;
    this.#share = share;
  }

  /** On a quiet server, the job starts before this returns. */
  add(lane: ConnectionLane, priority: Priority, start: () => void): void {
    if (priority === 'urgent' && lane.jobs.length === 0) return start();
    lane.jobs.push({ priority, start });
    this.#enqueue(lane);
    this.#startNext();
  }

  /** Adds a job that has no lane, such as an HTTP request. Returns a function that cancels it. */
  addOne(address: string, priority: Priority, start: () => void): () => void {
    const lane: ConnectionLane = { address, jobs: [] };
    this.add(lane, priority, start);
    return () => this.#remove(lane);
  }

  /** Starts a closed connection's jobs at once, up to the first background job. A client may send a last command and hang up. */
  close(lane: ConnectionLane): void {
    for (const { priority, start } of this.#remove(lane)) {
      if (priority === 'background') return;
      start();
    }
  }

  #remove(lane: ConnectionLane): readonly Job[] {
    this.#normalFor(lane).delete(lane);
    this.#background.delete(lane);
    return lane.jobs.splice(0);
  }

  #enqueue(lane: ConnectionLane): void {
    const [next] = lane.jobs;
    if (next !== undefined)
      (next.priority === 'background' ? this.#background : this.#normalFor(lane)).add(lane, this.#clock.now());
  }

  /** Starts one job. A loop wouldn't see a handler's work after an `await`, so each job gets a callback of its own. */
  #startNext(): void {
    if (this.#sliceEnd === null || this.#busy() < this.#sliceEnd) {
      const lane = this.#nextInBackground() ?? this.#nextNormal();
      if (lane === undefined) return;
      this.#beginSlice();
      const job = lane.jobs.shift();
      this.#enqueue(lane);
      job?.start();
    }
    if (this.#normal.instructors.isEmpty && this.#normal.others.isEmpty && this.#background.isEmpty) return;
    for (; this.#tries < MAX_PER_TURN; this.#tries += 1) this.#clock.soon(this.#try);
  }

  readonly #try = (): void => {
    this.#tries -= 1;
    this.#startNext();
    this.#triedAt = this.#busy();
  };

  #beginSlice(): void {
    if (this.#sliceEnd !== null) return;
    this.#triedAt = this.#busy();
    this.#sliceEnd = this.#triedAt + this.#sliceMs;
    this.#clock.soon(() => {
      const share = LONG_SLICE.share * (this.#busy() - this.#triedAt);
      this.#sliceMs = Math.max(SLICE_MS, Math.min(LONG_SLICE.mostMs, share));
      this.#sliceEnd = null;
    });
  }

  #normalFor({ isInstructor }: ConnectionLane): RoundRobin {
    return isInstructor ? this.#normal.instructors : this.#normal.others;
  }

  #nextNormal(): ConnectionLane | undefined {
    const { instructors, others, isInstructorsTurn } = this.#normal;
    this.#normal.isInstructorsTurn = !isInstructorsTurn;
    return isInstructorsTurn ? (instructors.take() ?? others.take()) : (others.take() ?? instructors.take());
  }

  /** The next lane with a background job. If the spare time is used up, background work pauses after this job. */
  #nextInBackground(): ConnectionLane | undefined {
    const at = this.#clock.now();
    if (this.#isPaused) return this.#background.take(at - LONGEST_WAIT_MS);
    const lane = this.#background.take();
    if (lane === undefined) return undefined;
    const busy = this.#busy();
    const before = this.#spare;
    const earned = this.#share * (at - before.at) - (busy - before.busy);
    const ms = Math.max(-DEBT_MS, Math.min(CREDIT_MS, before.ms + earned));
    this.#spare = { ms, at, busy };
    if (ms < 0) {
      this.#isPaused = true;
      this.#clock.after(Math.min(LONGEST_WAIT_MS, -ms / this.#share), () => {
        this.#isPaused = false;
        this.#startNext();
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
  /** For each address, its lanes and the time at which each joined the queue. */
  readonly #byAddress = new Map<string, Map<ConnectionLane, number>>();

  get isEmpty(): boolean {
    return this.#byAddress.size === 0;
  }

  add(lane: ConnectionLane, now: number): void {
    const lanes = this.#byAddress.get(lane.address) ?? new Map<ConnectionLane, number>();
    if (!lanes.has(lane)) this.#byAddress.set(lane.address, lanes.set(lane, now));
  }

  delete(lane: ConnectionLane): void {
    const lanes = this.#byAddress.get(lane.address);
    lanes?.delete(lane);
    if (lanes?.size === 0) this.#byAddress.delete(lane.address);
  }

  /** Removes the next lane that had joined by this time. */
  take(joinedBy = Infinity): ConnectionLane | undefined {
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
