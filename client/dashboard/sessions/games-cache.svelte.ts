/**
 * Caches a class's played games. It fetches each game once, a few at a time. A game without a verdict is requested
 * again, because only a judged game is final.
 */
import { SvelteMap } from 'svelte/reactivity';
import { HELP_LEVELS, type HelpLevel } from '../../../shared/game/header.ts';
import { openRecord } from '../../../shared/judge/judge.ts';
import { loadPart } from '../../../shared/protocols.ts';
import type { DashboardPart } from '../../class/protocol-parts.ts';
import { pagePart } from '../../protocols.ts';
import type { Players, VerdictFrame } from '../../../shared/wire/wire.ts';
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
  /** Null if the record can't be read. */
  readonly review: ReturnType<DashboardPart['review']> | null;
  readonly players: Players;
}

export type CachedGame =
  | { readonly state: 'coming'; readonly coming: Promise<CachedGame> }
  | Fetched
  /** The server has no verdict yet. */
  | { readonly state: 'unjudged' }
  | { readonly state: 'refused'; readonly refusal: Refusal };

const AT_ONCE = 2;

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
    // If the protocol's code fails to load, the user can try again.
    const game = verdict && (await fetched(text, verdict).catch(() => null));
    return game === null ? { state: 'unjudged' } : { ...game, ended, players };
  }
}

/** Also loads what the exports need to read the game. */
async function fetched(text: string, judged: VerdictFrame): Promise<Omit<Fetched, 'ended' | 'players'>> {
  const { verdict } = judged;
  const [read, part] = await Promise.all([
    openRecord(text),
    pagePart(verdict, 'dashboard'),
    loadPart(verdict, 'teaching'),
  ]);
  const { header, events } = read.ok ? read.record : { header: null, events: [] };
  const review = read.ok ? part.default.review(read.record, verdict) : null;
  const level = HELP_LEVELS.find((one) => one === header?.['level']) ?? null;
  const valley = valleyIn(header?.['valley']);
  return { state: 'fetched', text, level, valley, lasted: events.at(-1)?.at ?? 0, judged, review };
}
