/**
 * Caches a class's played games. It fetches each game once, a few at a time. A game without a verdict is requested
 * again, because only a judged game is final.
 */
import { SvelteMap } from 'svelte/reactivity';
import { HELP_LEVELS, type HelpLevel } from '../../../shared/game/header.ts';
import { readRecord } from '../../../shared/paxos/play/record.ts';
import type { Players, VerdictFrame } from '../../../shared/wire/wire.ts';
import { factsOf, type GameFacts } from './game-facts.ts';
import type { SessionsModel } from './sessions-model.ts';
import { withRetry, type Refusal } from '../../net/retry-when-busy.ts';
import { valleyIn, type Valley } from './valley-words.ts';

export interface Fetched {
  readonly state: 'fetched';
  readonly text: string;
  readonly level: HelpLevel | null;
  /** The valley's settings; null if the record has none. */
  readonly valley: Valley | null;
  /** When it was over, in milliseconds since 1970. */
  readonly ended: number | null;
  /** How long it was played, in milliseconds of game time. */
  readonly lasted: number;
  readonly judged: VerdictFrame;
  readonly facts: GameFacts;
  readonly players: Players;
}

export type CachedGame =
  | { readonly state: 'coming'; readonly coming: Promise<CachedGame> }
  | Fetched
  /** The server has no verdict yet. */
  | { readonly state: 'unjudged' }
  | { readonly state: 'refused'; readonly refusal: Refusal };

const AT_ONCE = 2;
const NO_FACTS: GameFacts = {
  ...{ silent: true, numbers: 0, firsts: [], chosenAt: null, mistake: null },
  before: { mistake: null, reuse: null, chosen: null, second: null, number: null, end: null },
};

export class GamesCache {
  readonly entries = new SvelteMap<string, CachedGame>();
  readonly #request: SessionsModel['request'];
  readonly #queue: (() => void)[] = [];
  #free = AT_ONCE;

  constructor(request: SessionsModel['request']) {
    this.#request = request;
  }

  /** Resolves to the cached game, and fetches it first if needed. */
  fetch(session: string): Promise<CachedGame> {
    const held = this.entries.get(session);
    if (held?.state === 'fetched') return Promise.resolve(held);
    if (held?.state === 'coming') return held.coming;
    const coming = this.#fetch(session);
    this.entries.set(session, { state: 'coming', coming });
    return coming;
  }

  /** Fetches it unless that was tried. */
  want(session: string): void {
    if (!this.entries.has(session)) void this.fetch(session);
  }

  forget(session: string): void {
    this.entries.delete(session);
  }

  async #fetch(session: string): Promise<CachedGame> {
    if (this.#free === 0) await new Promise<void>((go) => this.#queue.push(go));
    else this.#free -= 1;
    const entry = await this.#ask(session);
    const next = this.#queue.shift();
    if (next === undefined) this.#free += 1;
    else next();
    this.entries.set(session, entry);
    return entry;
  }

  async #ask(session: string): Promise<CachedGame> {
    const reply = await withRetry(
      () => this.#request('session', { session }),
      (one) => one.ok && one.verdict === null,
    );
    if (!reply.ok) return { state: 'refused', refusal: reply };
    const { text, verdict, ended, players } = reply;
    return verdict === null ? { state: 'unjudged' } : { ...fetched(text, verdict), ended, players };
  }
}

function fetched(text: string, judged: VerdictFrame): Omit<Fetched, 'ended' | 'players'> {
  const read = readRecord(text);
  const { header, events } = read.ok ? read.record : { header: null, events: [] };
  const facts = read.ok ? factsOf(read.record, judged.verdict) : NO_FACTS;
  const level = HELP_LEVELS.find((one) => one === header?.['level']) ?? null;
  const valley = valleyIn(header?.['valley']);
  return { state: 'fetched', text, level, valley, lasted: events.at(-1)?.at ?? 0, judged, facts };
}
