/** When each student of a class was connected. It is kept in memory, so it knows nothing from before the class was loaded. */
import type { ActivityMiss } from '../../class/base/activities.ts';
import type { Student } from '../../class/base/people.ts';
import type { Clock } from '../base/clock.ts';

const MAX_VISITS = 100;

/** All times are readings of the host's monotonic clock. */
interface Timeline {
  knownFrom: number;
  arrivedAt: number;
  readonly visits: { readonly from: number; to: number }[];
}

export class ConnectionHistory {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #loadedAt: number;
  readonly #timelines = new Map<Student, Timeline>();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
    this.#loadedAt = clock.now();
  }

  /** The student joins the meeting. A latecomer was neither idle nor disconnected before that. */
  arrived(student: Student): void {
    this.#timelineOf(student).arrivedAt = this.#clock.now();
  }

  /** Minus infinity for a student who joined before the class was loaded. */
  arrivalOf(student: Student): number {
    return this.#timelines.get(student)?.arrivedAt ?? -Infinity;
  }

  connected(student: Student): void {
    const timeline = this.#timelineOf(student);
    timeline.visits.push({ from: this.#clock.now(), to: Infinity });
    if (timeline.visits.length > MAX_VISITS) timeline.knownFrom = timeline.visits.shift()?.to ?? Infinity;
  }

  disconnected(student: Student): void {
    const visit = this.#timelineOf(student).visits.at(-1);
    if (visit !== undefined) visit.to = this.#clock.now();
  }

  /** An activity's duration and offline time for a student, or null if partly unknown. `began` and `ended` are milliseconds ago. */
  missOf(student: Student, began: number, ended = 0): ActivityMiss | null {
    const { knownFrom, arrivedAt, visits } = this.#timelineOf(student);
    const now = this.#clock.now();
    const start = Math.max(now - began, arrivedAt);
    const end = now - ended;
    if (start < knownFrom || start > end) return null;
    const online = visits.reduce(
      (sum, { from, to }) => sum + Math.max(0, Math.min(to, end) - Math.max(from, start)),
      0,
    );
    // Rounds up, so that even the shortest activity keeps its offline fraction.
    const seconds = Math.ceil((end - start) / 1000);
    return seconds === 0 ? null : { seconds, offline: Math.round(seconds * (1 - online / (end - start))) };
  }

  #timelineOf(student: Student): Timeline {
    const timeline = this.#timelines.get(student) ?? { knownFrom: this.#loadedAt, arrivedAt: -Infinity, visits: [] };
    this.#timelines.set(student, timeline);
    return timeline;
  }
}
