/**
 * Caches students' activity in finished games, which the server reads from the records. Fetches each game once, in
 * batches.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { StudentActivity } from '../../../shared/class/activity-by-person.ts';
import { SESSIONS_AT_ONCE } from '../../../shared/class/violations-by-person.ts';
import type { Connection } from '../../net/connection.svelte.ts';
import { withRetry, type Refusal } from '../../net/retry-when-busy.ts';

export class ActivityCache {
  /** By session; null for a game that cannot be read. */
  readonly games = new SvelteMap<string, readonly StudentActivity[] | null>();
  /** Games that were never ended. A room may have been abandoned during a game. */
  unfinished = $state.raw<readonly string[]>([]);
  refusal = $state.raw<Refusal | null>(null);
  readonly #request: Connection['request'];
  #wanted: readonly string[] = [];
  #asking = false;

  constructor(request: Connection['request']) {
    this.#request = request;
  }

  /** Requests the sessions that are not cached yet. */
  async want(sessions: readonly string[]): Promise<void> {
    this.#wanted = sessions;
    if (this.#asking) return;
    this.#asking = true;
    let tried: readonly string[] = [];
    this.unfinished = [];
    for (let some = this.#next(tried); some.length > 0; some = this.#next(tried)) {
      tried = [...tried, ...some];
      const reply = await withRetry(() => this.#request('deeds', { sessions: [...some] }));
      this.refusal = reply.ok ? null : reply;
      if (!reply.ok) break;
      this.unfinished = [...this.unfinished, ...some.filter((one) => !Object.hasOwn(reply.games, one))];
      for (const [session, activity] of Object.entries(reply.games)) this.games.set(session, activity);
    }
    this.#asking = false;
  }

  #next(tried: readonly string[]): readonly string[] {
    return this.#wanted.filter((one) => !this.games.has(one) && !tried.includes(one)).slice(0, SESSIONS_AT_ONCE);
  }
}
