/**
 * Caches the verdicts and records of finished games. Each game is judged once, and the result stays in memory for a while. Every
 * method also takes the id of one instance of a game.
 */
import type { GameEvent } from '../../engine/game/events.ts';
import { sessionStream } from '../base/stream-names.ts';
import type { GameSummary, JudgeGame } from '../base/judge-game.ts';
import type { PendingEnding, VerdictFrame } from '../../wire/wire.ts';
import type { RunningGame } from './game.ts';
import type { Store } from '../base/store.ts';
import type { Protocol } from '../../engine/game/protocol.ts';
import { instanceRecordText, splitInstanceId } from '../../engine/judge/instances.ts';

/** Cache sizes. A discussion reads hundreds of games. More summaries are kept, because they are short. */
const VERDICTS_KEPT = 600;
const SUMMARIES_KEPT = 5000;
const CHARACTERS_KEPT = 16 * 1024 * 1024;

export class VerdictCache {
  readonly #protocols: readonly Protocol[];
  readonly #store: Store;
  readonly #judge: JudgeGame;
  readonly #known = new Map<string, Promise<VerdictFrame | null>>();
  readonly #summaries = new Map<string, GameSummary>();
  readonly #records = new Map<string, { readonly text: Promise<string>; length: number }>();

  constructor(protocols: readonly Protocol[], store: Store, judgeOne: JudgeGame) {
    this.#protocols = protocols;
    this.#store = store;
    this.#judge = judgeOne;
  }

  /** Null if the game is not over, or if the judge failed. */
  async of(game: RunningGame): Promise<VerdictFrame | null> {
    return game.over ? this.on(game.session) : null;
  }

  async on(session: string): Promise<VerdictFrame | null> {
    let found = this.#known.get(session);
    if (!found) {
      found = this.#judgeSession(session);
      this.#known.set(session, found);
      // A failure is not cached: the next read may succeed.
      found.catch(() => this.#known.delete(session));
      keepOnly(VERDICTS_KEPT, this.#known);
    }
    return found;
  }

  /** Judges a running game as if it ended now. Nothing is cached, because its record will still grow. */
  async ifEnded(session: string): Promise<PendingEnding | null> {
    const stored = await this.record(session);
    const { seq, at, type } = JSON.parse(stored.trimEnd().split('\n').at(-1) ?? '') as GameEvent;
    const text = type === 'ended' ? stored : `${stored}${JSON.stringify({ seq: seq + 1, at, type: 'ended' })}\n`;
    const judged = (await this.#judge(text))?.judged;
    return judged?.ok === true ? { session, verdict: judged.verdict, extent: judged.extent, text } : null;
  }

  /** Who did what, and who broke which rule. Null if the game is not over, or if the judge failed. */
  async summary(session: string): Promise<GameSummary | null> {
    if (!this.#summaries.has(session) && (await this.isOver(session))) {
      // The summary is not in the cache, so the game is judged again.
      this.#known.delete(session);
      await this.on(session);
    }
    return this.#summaries.get(session) ?? null;
  }

  /** The session's record, as the judge on the command line reads it. Empty if there is none. */
  record(session: string): Promise<string> {
    return storedRecord(this.#protocols, this.#store, session);
  }

  /** Like `record`, but cached, because the judge, the class and all players read it. The game must be over and not deleted. */
  finishedRecord(session: string): Promise<string> {
    const known = this.#records.get(session);
    if (known) return known.text;
    const kept = { text: this.record(session), length: 0 };
    this.#records.set(session, kept);
    keepOnly(VERDICTS_KEPT, this.#records);
    const weigh = ({ length }: string): void => {
      kept.length = length;
      if (length === 0) this.#records.delete(session);
      let total = 0;
      for (const [id, one] of [...this.#records].reverse())
        if ((total += one.length) > CHARACTERS_KEPT) this.#records.delete(id);
    };
    kept.text.then(weigh, () => this.#records.delete(session));
    return kept.text;
  }

  forget(session: string): void {
    for (const id of this.#records.keys()) if (splitInstanceId(id).game === session) this.#records.delete(id);
  }

  /** Whether the id names an instance that its game doesn't have. */
  async lacksInstance(session: string): Promise<boolean> {
    return splitInstanceId(session).instance !== null && (await this.record(session)) === '';
  }

  async isOver(session: string): Promise<boolean> {
    if (await this.lacksInstance(session)) return false;
    const last = (await this.#store.read(sessionStream(splitInstanceId(session).game), -1)).at(-1)?.lines.at(-1);
    return last !== undefined && (JSON.parse(last) as { type?: string }).type === 'ended';
  }

  /** When the last event of this session was stored, in milliseconds since 1970. */
  lastAt(session: string): Promise<number | null> {
    return this.#store.lastAt(sessionStream(splitInstanceId(session).game));
  }

  async #judgeSession(session: string): Promise<VerdictFrame | null> {
    const found = await this.#judge(await this.finishedRecord(session));
    if (found?.judged.ok !== true) {
      this.#known.delete(session);
      return null;
    }
    const { verdict, extent } = found.judged;
    if (found.summary !== null) this.#summaries.set(session, found.summary);
    keepOnly(SUMMARIES_KEPT, this.#summaries);
    return { session, verdict, extent };
  }
}

/** The record of a game, or of one of its instances. Empty if there is none. */
export async function storedRecord(
  protocols: readonly Protocol[],
  store: Pick<Store, 'read'>,
  session: string,
): Promise<string> {
  const { game, instance } = splitInstanceId(session);
  const chunks = await store.read(sessionStream(game));
  return instanceRecordText(protocols, chunks.map(({ lines }) => `${lines.join('\n')}\n`).join(''), instance);
}

function keepOnly(most: number, known: Map<string, unknown>): void {
  const [oldest] = known.keys();
  if (known.size > most && oldest !== undefined) known.delete(oldest);
}
