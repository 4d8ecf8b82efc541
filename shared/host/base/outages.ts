/** The times in which no server ran. They show as gaps in the store's heartbeat, and each class makes up for them when it is loaded. */
import { every, type Clock, type HostDowntime } from './clock.ts';
import type { Log } from './deps.ts';
import { oneAtATime } from './one-at-a-time.ts';
import type { ServerStore } from './store.ts';
import { serverStream } from './stream-names.ts';

const HEARTBEAT_MS = 2000;
/** A shorter gap may be a busy moment. */
const SHORTEST_OUTAGE_MS = 5000;
/** The oldest are forgotten. Their deadlines would have passed again long ago. */
const MAX_OUTAGES = 1000;

const STREAM = serverStream('outages');
const RESTORED = 'restored';

interface OutageDeps {
  readonly store: ServerStore;
  readonly clock: Clock;
  readonly wallTime: () => number;
  readonly log: Pick<Log, 'error'>;
}

export interface Downtimes {
  /** The oldest first. */
  readonly outages: readonly HostDowntime[];
  /** When a server first ran after the latest restore of a backup. 0 if there was none. */
  readonly restoredAt: number;
}

export class Outages {
  readonly #deps: OutageDeps;
  readonly #onOutage: (outage: HostDowntime) => void;
  readonly #inTurn = oneAtATime();
  readonly #cancel: (() => void) | null;
  #known: Downtimes = { outages: [], restoredAt: 0 };
  #lastBeat = -Infinity;
  #isFailing = false;

  /** `onOutage` is told of each one that ends while this host is running, as when a laptop wakes. */
  constructor(deps: OutageDeps, onOutage: (outage: HostDowntime) => void) {
    this.#deps = deps;
    this.#onOutage = onOutage;
    this.#cancel = deps.store.heartbeat ? every(deps.clock, HEARTBEAT_MS, () => void this.beat()) : null;
    void this.beat();
  }

  stop(): Promise<void> {
    this.#cancel?.();
    return this.beat();
  }

  /** Includes an outage that has only just ended. */
  async known(): Promise<Downtimes> {
    if (this.#hasGap()) await this.beat();
    return this.#known;
  }

  /** It never rejects: a store that can't be written makes an outage of its own. */
  beat(): Promise<void> {
    const { store, wallTime, log } = this.#deps;
    return this.#inTurn(async () => {
      if (store.heartbeat === undefined) return;
      try {
        const now = wallTime();
        if (this.#hasGap()) await this.#record(await store.heartbeat.last(), now);
        await store.heartbeat.beat(now);
        this.#lastBeat = now;
        this.#isFailing = false;
      } catch (error) {
        if (!this.#isFailing) log.error({ error }, 'failed to record that the server is running');
        this.#isFailing = true;
      }
    });
  }

  #hasGap(): boolean {
    return this.#deps.wallTime() - this.#lastBeat >= SHORTEST_OUTAGE_MS;
  }

  /** An outage is stored under its start, so servers that come back together record it once. */
  async #record(last: number | 'restored' | null, now: number): Promise<void> {
    const { store } = this.#deps;
    const isOutage = typeof last === 'number' && now - last >= SHORTEST_OUTAGE_MS;
    if (isOutage || last === RESTORED) await store.setName(STREAM, String(last), String(now));
    const rows = await store.names(STREAM);
    const outages = [...rows]
      .flatMap(([from, to]) => (from === RESTORED ? [] : { from: Number(from), to: Number(to) }))
      .sort((a, b) => a.from - b.from);
    for (const { from } of outages.slice(0, -MAX_OUTAGES)) await store.forgetName(STREAM, String(from));
    const heard = this.#known.outages.at(-1)?.from ?? 0;
    this.#known = { outages, restoredAt: Number(rows.get(RESTORED) ?? 0) };
    for (const outage of outages) if (outage.from > heard) this.#onOutage(outage);
  }
}
