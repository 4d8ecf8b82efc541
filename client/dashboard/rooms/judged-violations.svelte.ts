/** Caches the violations that the server's judge found in finished games. Fetches each game once, in batches. */
import { SvelteMap } from 'svelte/reactivity';
import { SESSIONS_AT_ONCE, type RuleBreak } from '../../../shared/class/violations-by-person.ts';
import type { Connection } from '../../net/connection.svelte.ts';
import { withRetry } from '../../net/retry-when-busy.ts';

export class JudgedViolations {
  readonly games = new SvelteMap<string, readonly RuleBreak[]>();
  readonly #request: Connection['request'];
  #asked: readonly string[] = [];
  #last: Promise<void> = Promise.resolve();

  constructor(request: Connection['request']) {
    this.#request = request;
  }

  /** Requests uncached games. If the server omits a game, a later call requests it again. */
  want(sessions: readonly string[]): void {
    const news = sessions.filter((one) => !this.games.has(one) && !this.#asked.includes(one));
    this.#asked = [...this.#asked, ...news];
    for (let from = 0; from < news.length; from += SESSIONS_AT_ONCE) {
      const some = news.slice(from, from + SESSIONS_AT_ONCE);
      this.#last = this.#last.then(() => this.#ask(some));
    }
  }

  async #ask(sessions: readonly string[]): Promise<void> {
    const reply = await withRetry(() => this.#request('breaches', { sessions: [...sessions] }));
    this.#asked = this.#asked.filter((one) => !sessions.includes(one));
    if (!reply.ok) return;
    for (const [session, ruleBreaks] of Object.entries(reply.games)) this.games.set(session, ruleBreaks);
  }
}
