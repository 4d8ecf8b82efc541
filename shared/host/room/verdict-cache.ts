/** Verdicts on games that are over. Each game is judged once, and what was found stays in memory for a while. */
import { sessionStream } from '../base/stream-names.ts';
import type { GameSummary, JudgeGame } from '../base/judge-game.ts';
import type { VerdictFrame } from '../../wire/wire.ts';
import type { Game } from './game.ts';
import type { Store } from '../base/store.ts';

/** How many verdicts stay in memory; and of how many games who did what, which is short, and asked of whole classes. */
const VERDICTS_KEPT = 200;
const SUMMARIES_KEPT = 5000;

export class VerdictCache {
  readonly #store: Store;
  readonly #judge: JudgeGame;
  readonly #known = new Map<string, Promise<VerdictFrame | null>>();
  readonly #summaries = new Map<string, GameSummary>();

  constructor(store: Store, judgeOne: JudgeGame) {
    this.#store = store;
    this.#judge = judgeOne;
  }

  /** Null while the game is not over, and where the judge broke down. */
  async of(game: Game): Promise<VerdictFrame | null> {
    return game.over ? this.on(game.session) : null;
  }

  /** Of a session that is over. */
  async on(session: string): Promise<VerdictFrame | null> {
    let found = this.#known.get(session);
    if (!found) {
      found = this.#judgeSession(session);
      this.#known.set(session, found);
      // What could not be read once may be read the next time.
      found.catch(() => this.#known.delete(session));
      keepOnly(VERDICTS_KEPT, this.#known);
    }
    return found;
  }

  /** Who did what, and broke which rule; null while the game is not over, and where the judge broke down. */
  async summary(session: string): Promise<GameSummary | null> {
    if (!this.#summaries.has(session) && (await this.isOver(session))) {
      // What was judged so long ago that this is forgotten is judged again.
      this.#known.delete(session);
      await this.on(session);
    }
    return this.#summaries.get(session) ?? null;
  }

  /** The session's record, as the judge on the command line reads it. */
  async record(session: string): Promise<string> {
    const stretches = await this.#store.read(sessionStream(session));
    return stretches.map(({ lines }) => `${lines.join('\n')}\n`).join('');
  }

  /** Whether nothing more will come in this session. */
  async isOver(session: string): Promise<boolean> {
    const last = (await this.#store.read(sessionStream(session), -1)).at(-1)?.lines.at(-1);
    return last !== undefined && (JSON.parse(last) as { type?: string }).type === 'ended';
  }

  /** When the last event of this session was kept, in milliseconds since 1970. */
  lastAt(session: string): Promise<number | null> {
    return this.#store.lastAt(sessionStream(session));
  }

  async #judgeSession(session: string): Promise<VerdictFrame | null> {
    const found = await this.#judge(await this.record(session));
    if (found?.judged.ok !== true || found.summary === null) {
      this.#known.delete(session);
      return null;
    }
    const { verdict, extent } = found.judged;
    this.#summaries.set(session, found.summary);
    keepOnly(SUMMARIES_KEPT, this.#summaries);
    return { session, verdict, extent };
  }
}

function keepOnly(most: number, known: Map<string, unknown>): void {
  const [oldest] = known.keys();
  if (known.size > most && oldest !== undefined) known.delete(oldest);
}
