/** Runs this server's sendings of grades, and takes up those that a stopped server has left. */
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import type { CourseScores, Sending } from '#shared/class/lms/scores.ts';
import { serverStream } from '#shared/host/base/stream-names.ts';
import { readCourse } from '#shared/host/class/lms/connected-course.ts';
import { readScores, storeAllScores, updateSending } from '#shared/host/class/lms/stored-scores.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { Delivery } from './delivery.ts';
import type { LmsDeps } from './deps.ts';
import { takeLease } from './lease.ts';
import { LmsError } from './requests.ts';
import { CourseServices } from './services.ts';

/** Plans a sending from the scores as they are once no other server can change them. */
type Planner = (
  scores: CourseScores,
) => Promise<{ readonly sending: Sending; readonly scores: CourseScores } | Refused>;

/** The codes of the classes that may have a sending under way. */
const INDEX = serverStream('sendings');

export class GradeSender {
  readonly #deps: LmsDeps;
  readonly #running = new Map<string, Promise<void>>();
  readonly #stopping = new AbortController();
  readonly #timer: NodeJS.Timeout;

  constructor(deps: LmsDeps) {
    this.#deps = deps;
    this.#timer = setInterval(() => void this.#resumeAll(), deps.limits.sendingLeaseMs).unref();
    void this.#resumeAll();
  }

  /** Resolves once the sending is stored. It goes on in the background. */
  start(code: string, plan: Planner): Promise<Refused | null> {
    const { store } = this.#deps;
    const { promise, resolve, reject } = Promise.withResolvers<Refused | null>();
    const begin = async (): Promise<Refused | null> => {
      const { sending, scores } = await readScores(store, code);
      if (sending !== null && sending.end === undefined) return refused('still-sending');
      const planned = await plan(scores);
      if ('ok' in planned) return planned;
      await store.setName(INDEX, code, code);
      await storeAllScores(store, code, planned.sending, planned.scores);
      return null;
    };
    void this.#run(code, () => begin().then(resolve, reject)).then(() => resolve(refused('still-sending')));
    return promise;
  }

  /** What has been delivered is stored, and the rest stays due. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#stopping.abort();
    await Promise.all(this.#running.values());
  }

  async #resumeAll(): Promise<void> {
    // The next round tries again, and the host reports a store that is down.
    const waiting = await this.#deps.store.names(INDEX).catch(() => new Map<string, string>());
    for (const code of waiting.keys()) void this.#run(code);
  }

  /** Does nothing if the class's scores are being sent already. It never rejects. */
  async #run(code: string, prepare?: () => Promise<void>): Promise<void> {
    if (this.#running.has(code) || this.#stopping.signal.aborted) return;
    const run = async (): Promise<void> => {
      const lease = await takeLease(this.#deps, code);
      if (lease === null) return;
      try {
        await prepare?.();
        await this.#send(code, AbortSignal.any([this.#stopping.signal, lease.lost]));
      } finally {
        await lease.release();
      }
    };
    const running = run()
      .catch((error: unknown) => this.#deps.log.error({ error, class: code }, 'failed to send grades; will try again'))
      .finally(() => this.#running.delete(code));
    this.#running.set(code, running);
    await running;
  }

  async #send(code: string, stop: AbortSignal): Promise<void> {
    const { store } = this.#deps;
    const { sending, scores } = await readScores(store, code);
    if (sending !== null && sending.end === undefined) {
      const end = await this.#deliver(code, sending, scores, stop);
      if (end === null) return;
      await updateSending(store, code, { ...sending, ...end });
    }
    await store.forgetName(INDEX, code);
  }

  /** Null if it was stopped, and is to be taken up again. */
  async #deliver(
    code: string,
    sending: Sending,
    scores: CourseScores,
    stop: AbortSignal,
  ): Promise<Pick<Sending, 'end' | 'reason'> | null> {
    const { store, wallTime, log } = this.#deps;
    const course = await readCourse(store, code);
    const services = course && (await CourseServices.of(this.#deps, code, course, stop));
    if (services === null || wallTime() - sending.at > DAY_MS) return { end: 'interrupted' };
    try {
      await new Delivery(this.#deps, code, services, stop).run(sending, scores);
      return { end: 'done' };
    } catch (error) {
      if (stop.aborted) return null;
      if (!(error instanceof LmsError)) throw error;
      log.warn({ class: code, reason: error.message }, 'stopped sending grades to an LMS');
      return { end: error.code, reason: error.message };
    }
  }
}
