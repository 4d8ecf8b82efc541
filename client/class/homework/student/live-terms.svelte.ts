/**
 * The parts of an assignment's card that change while its page is open, above all the deadline. They are polled, because
 * entering the class would count as attending. Time is counted from the server's clock, never from the device's.
 */
import { untrack } from 'svelte';
import { on } from 'svelte/events';
import type { AssignmentCard, DeadlineView } from '#shared/wire/class-view.ts';
import { onWakeFromSleep } from '#client/platform/browser/waking.ts';
import { lookAtAssignment } from '#client/accounts/student-requests.ts';
import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';

export type Terms = DeadlineView & Pick<AssignmentCard, 'yours' | 'deadlines' | 'extended' | 'meetingOn'>;

const POLL_MS = 10_000;
/** At the deadline, the page waits this long for the server to say whether it has just been moved. */
const CONFIRM_MS = 2000;

export class LiveTerms {
  terms = $state.raw<Terms | null>(null);
  /** When the terms arrived, on the `performance.now()` clock. */
  #seenAt = $state(0);
  readonly #clock = new PolledValue(() => performance.now());
  readonly #code: string;
  readonly #assignment: number;
  readonly #as: string | null;
  readonly #ongone: () => void;

  /** Milliseconds until the deadline. */
  readonly left = $derived.by(() => {
    const { until = null, now = 0 } = this.terms ?? {};
    return (until ?? Infinity) - now - Math.max(0, this.#clock.now - this.#seenAt);
  });
  readonly hasPassed = $derived(this.left <= 0);
  readonly isClosed = $derived(this.terms?.open === false || this.left <= -CONFIRM_MS);

  /** `as` is the reader's token, if they are a student. `ongone` is called if the assignment was deleted. */
  constructor(code: string, card: AssignmentCard, as: string | null, ongone: () => void) {
    this.#code = code;
    this.#assignment = card.assignment;
    this.#as = as;
    this.#ongone = ongone;
    this.#take(card);
    const poll = (): void => {
      if (!document.hidden) void this.refresh();
    };
    $effect(() => {
      const timer = setInterval(poll, POLL_MS);
      return () => clearInterval(timer);
    });
    $effect(() => on(document, 'visibilitychange', poll));
    $effect(() => onWakeFromSleep(poll));
    const isDue = $derived(this.hasPassed && this.terms?.open === true);
    $effect(() => {
      if (isDue) untrack(poll);
    });
  }

  async refresh(): Promise<void> {
    const reply = await lookAtAssignment(this.#code, this.#assignment, this.#as);
    if (reply.ok) this.#take(reply.assignment);
    else if (reply.code === 'unknown-assignment') this.#ongone();
  }

  /** Takes the deadline that came with the student's worksheet. */
  takeOwn(deadline: DeadlineView): void {
    this.#take({ ...this.terms, ...deadline, yours: true });
  }

  #take(terms: Terms): void {
    this.terms = terms;
    this.#seenAt = performance.now();
  }
}
