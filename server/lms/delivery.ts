/** Delivers the scores that are due in one class. It needs only the store, so it never loads the class or delays a meeting. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ColumnId } from '#shared/class/base/columns.ts';
import { subOf } from '#shared/class/lms/course.ts';
import {
  withOutcome,
  type CourseScores,
  type Score,
  type ScoreRefusal,
  type Sending,
  type StudentScores,
} from '#shared/class/lms/scores.ts';
import { hasScores, updateScores } from '#shared/host/class/lms/stored-scores.ts';
import type { LmsDeps } from './deps.ts';
import { LmsError } from './requests.ts';
import { FULL_MARKS, type CourseColumn, type CourseServices } from './services.ts';

const STUDENTS_AT_ONCE = 4;
const TRIES = 3;

/** These statuses concern one score. Any other failure would meet every score, so it ends the sending. */
const REFUSALS: Readonly<Record<number, ScoreRefusal['why']>> = {
  400: 'not-gradable',
  404: 'column-gone',
  409: 'newer-grade',
  422: 'unpublished',
  500: 'failed',
};

/** The course may round a score, or cut it off at full marks. */
function isSame(result: Score, score: Score): boolean {
  if (result === null || score === null) return result === score;
  return [score, Math.min(score, FULL_MARKS)].some((one) => Math.abs(one - result) < 0.01);
}

export class Delivery {
  readonly #deps: LmsDeps;
  readonly #code: string;
  readonly #services: CourseServices;
  readonly #stop: AbortSignal;
  #hasFailed = false;

  constructor(deps: LmsDeps, code: string, services: CourseServices, stop: AbortSignal) {
    this.#deps = deps;
    this.#code = code;
    this.#services = services;
    this.#stop = stop;
  }

  /** Rejects with the failure that has ended it, once all that was delivered is stored. */
  async run(sending: Sending, scores: CourseScores): Promise<void> {
    const columns = await this.#withRetries(() => this.#columnsFor(sending));
    const queue = [...scores].filter(([, { due }]) => Object.keys(due).length > 0);
    const work = async (): Promise<void> => {
      for (let next = queue.shift(); next && !this.#hasFailed; next = queue.shift())
        await this.#deliver(...next, columns);
    };
    const outcomes = await Promise.allSettled(Array.from({ length: STUDENTS_AT_ONCE }, work));
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  async #columnsFor(sending: Sending): Promise<ReadonlyMap<ColumnId, CourseColumn>> {
    const columns = new Map(await this.#services.columns());
    for (const [id, title] of Object.entries(sending.columns))
      if (!columns.has(id)) columns.set(id, await this.#services.addColumn(id, title));
    return columns;
  }

  async #deliver(lmsId: string, before: StudentScores, columns: ReadonlyMap<ColumnId, CourseColumn>): Promise<void> {
    const { store } = this.#deps;
    if (!(await hasScores(store, this.#code, lmsId))) return;
    let scores = before;
    try {
      for (const [id, column] of columns) {
        const score = before.due[id];
        if (score === undefined || this.#hasFailed) continue;
        scores = withOutcome(scores, id, await this.#outcomeOf(column, subOf(lmsId), score));
      }
    } catch (error) {
      this.#hasFailed = true;
      throw error;
    } finally {
      await updateScores(store, this.#code, lmsId, scores);
    }
  }

  async #outcomeOf(column: CourseColumn, sub: string, score: Score): Promise<ScoreRefusal | null> {
    try {
      await this.#withRetries(() => this.#post(column, sub, score));
      return null;
    } catch (error) {
      const why = error instanceof LmsError ? REFUSALS[error.status ?? 0] : undefined;
      if (why === undefined) throw error;
      return { why, reason: (error as LmsError).message };
    }
  }

  /** Moodle answers 409 to a repeated score, but also to a new one within the same second. Only the result tells which. */
  async #post(column: CourseColumn, sub: string, score: Score): Promise<void> {
    await this.#services.postScore(column, sub, score).catch(async (error: unknown) => {
      const isConflict = error instanceof LmsError && error.status === 409;
      if (!isConflict || !isSame(await this.#services.result(column, sub), score)) throw error;
    });
  }

  async #withRetries<Result>(attempt: () => Promise<Result>, tries = 1): Promise<Result> {
    try {
      return await attempt();
    } catch (error) {
      const mayPass = error instanceof LmsError && (error.code === 'lms-down' || error.status === 409);
      if (!mayPass || tries === TRIES) throw error;
      await sleep(this.#deps.limits.lmsPauseMs * 2 ** (tries - 1), null, { signal: this.#stop });
      return this.#withRetries(attempt, tries + 1);
    }
  }
}
