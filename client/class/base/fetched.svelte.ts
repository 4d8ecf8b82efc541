/** An answer of the server that stays current while the component that created it is mounted and the page is visible. */
import { untrack } from 'svelte';
import { onWakeFromSleep } from '../../platform/browser/waking.ts';
import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';

interface Timing<Answer> {
  /** The least time from one automatic request to the next, in milliseconds. */
  readonly pause?: (answer: Answer) => number;
  /** Milliseconds until the answer is out of date even if nothing happens. */
  readonly staleIn?: (answer: Answer) => number | null;
}

/** A longer timer would overflow and fire at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

export class LiveQuery<Answer extends { readonly ok: true }> {
  /** The last answer. It stays when a later request is refused. */
  answer = $state.raw<Answer | null>(null);
  refusal = $state.raw<Failure | null>(null);
  readonly #ask: () => Promise<Answer | Failure>;
  readonly #timing: Timing<Answer>;
  #asked = 0;
  #isStale = false;
  /** True during a request and the pause after it. */
  #isBusy = false;
  #isClosed = false;
  #timers: ReturnType<typeof setTimeout>[] = [];

  /** `inputs`: a value that changes whenever the answer may have. Nothing is fetched while it is null. */
  constructor(ask: () => Promise<Answer | Failure>, inputs: () => unknown, timing: Timing<Answer> = {}) {
    this.#ask = ask;
    this.#timing = timing;
    const stamp = $derived(inputs());
    $effect(() => {
      if (stamp !== null) untrack(this.#expire);
    });
    $effect(() => {
      document.addEventListener('visibilitychange', this.#catchUp);
      // Refreshes on waking, because the timer for `staleIn` stops while the device sleeps.
      const stopWatching = timing.staleIn && onWakeFromSleep(this.#expire);
      return () => {
        stopWatching?.();
        document.removeEventListener('visibilitychange', this.#catchUp);
        this.#isClosed = true;
        this.#stopTimers();
      };
    });
  }

  /** Fetches at once. Resolves to null if the request is refused. */
  readonly refresh = async (): Promise<Answer | null> => {
    this.#asked += 1;
    const mine = this.#asked;
    this.#isStale = false;
    this.#isBusy = true;
    this.#stopTimers();
    const reply = await withRetry(this.#ask);
    if (mine === this.#asked && !this.#isClosed) this.#take(reply);
    return reply.ok ? reply : null;
  };

  #take(reply: Answer | Failure): void {
    this.refusal = reply.ok ? null : reply;
    if (reply.ok) this.answer = reply;
    const { pause, staleIn } = this.#timing;
    const resume = (): void => {
      this.#isBusy = false;
      this.#catchUp();
    };
    if (reply.ok && pause) this.#timers.push(setTimeout(resume, pause(reply)));
    else resume();
    const left = (reply.ok ? staleIn?.(reply) : null) ?? null;
    if (left !== null) this.#timers.push(setTimeout(this.#expire, Math.min(left, LONGEST_TIMER_MS)));
  }

  readonly #expire = (): void => {
    this.#isStale = true;
    this.#catchUp();
  };

  readonly #catchUp = (): void => {
    if (this.#isStale && !this.#isBusy && !document.hidden) void this.refresh();
  };

  #stopTimers(): void {
    for (const timer of this.#timers.splice(0)) clearTimeout(timer);
  }
}
