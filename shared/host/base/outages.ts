/** Records the gaps in the store's heartbeat: outages, and jumps of the clock. Each class makes up for them when it is loaded. */
import {
  canMoveDeadlines,
  lengthOf,
  SHORTEST_OUTAGE_MS,
  type ClockGap,
  type Jump,
} from '../../class/base/clock-gaps.ts';
import { clockHistoryOf, type ClockHistory } from './clock-history.ts';
import { every, type Clock } from './clock.ts';
import type { Log } from './deps.ts';
import { oneAtATime } from './one-at-a-time.ts';
import type { Heartbeat, ServerStore } from './store.ts';
import { serverStream } from './stream-names.ts';

const HEARTBEAT_MS = 2000;
/** A shorter gap may be a busy moment, or the difference between two servers' clocks. */
const SHORTEST_GAP_MS = 5000;
/** The oldest are forgotten. The later ones move the same deadlines. */
const MAX_GAPS = 1000;

const STREAM = serverStream('outages');
const RESTORED = 'restored';

interface OutageDeps {
  readonly store: ServerStore;
  readonly clock: Clock;
  readonly wallTime: () => number;
  readonly log: Pick<Log, 'error' | 'warn'>;
}

export interface Downtimes extends ClockHistory {
  /** When a server first ran after the latest restore of a backup. 0 if there was none. */
  readonly restoredAt: number;
}

export const NO_DOWNTIMES: Downtimes = { gaps: [], behind: [], restoredAt: 0 };

const isGap = (jump: Jump): boolean => Math.abs(lengthOf(jump)) >= SHORTEST_GAP_MS;

export class Outages {
  readonly #deps: OutageDeps;
  readonly #onBeat: () => void;
  readonly #inTurn = oneAtATime();
  readonly #cancel: (() => void) | null;
  #known = NO_DOWNTIMES;
  /** The time up to which the gaps are recorded. Null until the heartbeat has been read. */
  #checkedAt: number | null = null;
  #isFailing = false;

  constructor(deps: OutageDeps, onBeat: () => void) {
    this.#deps = deps;
    this.#onBeat = onBeat;
    this.#cancel = deps.store.heartbeat ? every(deps.clock, HEARTBEAT_MS, () => void this.beat()) : null;
    void this.beat();
  }

  get known(): Downtimes {
    return this.#known;
  }

  /** The wall clock, except that it stands still while a jump that could move a deadline is unrecorded. */
  now(): number {
    const to = this.#deps.wallTime();
    const from = this.#checkedAt ?? to;
    return isGap({ from, to }) && canMoveDeadlines({ id: 0, from, to }) ? from : to;
  }

  stop(): Promise<void> {
    this.#cancel?.();
    return this.beat();
  }

  /** It never rejects: a store that can't be written makes an outage of its own. */
  beat(): Promise<void> {
    return this.#attempt(async (heartbeat, now) => {
      if (this.#hasGap(now)) await this.#update(heartbeat, now);
      await heartbeat.beat(now);
      this.#checkedAt = now;
      this.#isFailing = false;
    }).then(this.#onBeat);
  }

  /** Learns of a gap that has only just ended, and of those that other servers have recorded. False if the store has failed. */
  refresh(): Promise<boolean> {
    return this.#attempt(async (heartbeat, now) => {
      const hadGap = this.#hasGap(now);
      await this.#update(heartbeat, now);
      if (hadGap) await heartbeat.beat(now);
    });
  }

  #attempt(run: (heartbeat: Heartbeat, now: number) => Promise<void>): Promise<boolean> {
    const { store, wallTime, log } = this.#deps;
    return this.#inTurn(async () => {
      try {
        if (store.heartbeat !== undefined) await run(store.heartbeat, wallTime());
        return true;
      } catch (error) {
        if (!this.#isFailing) log.error({ error }, 'failed to record that the server is running');
        this.#isFailing = true;
        return false;
      }
    });
  }

  #hasGap(now: number): boolean {
    return this.#checkedAt === null || isGap({ from: this.#checkedAt, to: now });
  }

  async #update(heartbeat: Heartbeat, now: number): Promise<void> {
    const { store } = this.#deps;
    const hasGap = this.#hasGap(now);
    const last = hasGap ? await heartbeat.last() : null;
    if (last === RESTORED) await store.setName(STREAM, RESTORED, String(now));
    const beat = last === RESTORED ? null : last;
    const rows = await store.names(STREAM);
    const gaps = gapsIn(rows);
    const latest = gaps.at(-1);
    const hasRunThrough = !hasGap && latest?.id !== this.#known.gaps.at(-1)?.id;
    if (latest && isFalse(latest, Math.max(now, beat ?? now), hasRunThrough))
      await this.#record(gaps, { from: latest.to, to: latest.from });
    const jump = beat === null ? null : unrecordedJump(gaps.at(-1), beat, now);
    if (jump !== null) await this.#record(gaps, jump);
    for (const { id, from, legacy } of gaps.slice(0, -MAX_GAPS))
      await store.forgetName(STREAM, String(legacy ? from : id));
    const isSame = gaps.at(-1)?.id === this.#known.gaps.at(-1)?.id;
    this.#known = { ...(isSame ? this.#known : clockHistoryOf(gaps)), restoredAt: Number(rows.get(RESTORED) ?? 0) };
    if (hasGap) this.#checkedAt = now;
  }

  /** Stores the gap, and adds it to `gaps`. */
  async #record(gaps: ClockGap[], { from, to }: Jump): Promise<void> {
    const { store, log } = this.#deps;
    // A class may have been changed just after the last beat.
    const id = Math.max(from + SHORTEST_GAP_MS, to, (gaps.at(-1)?.id ?? 0) + 1);
    await store.setName(STREAM, String(id), `${from} ${to}`);
    gaps.push({ id, from, to });
    if (to < from) log.warn({ seconds: Math.round((from - to) / 1000) }, 'the clock has gone back');
  }
}

function gapsIn(rows: ReadonlyMap<string, string>): ClockGap[] {
  const gaps = [...rows].flatMap(([row, text]): ClockGap[] => {
    if (row === RESTORED) return [];
    const [from = 0, to] = text.split(' ').map(Number);
    // Release 0.11.0 stored an outage's end under its start.
    return [to === undefined ? { id: from, from: Number(row), to: from, legacy: true } : { id: Number(row), from, to }];
  });
  // Servers that come back together may each record the same gap.
  return gaps.sort((a, b) => a.id - b.id).filter(({ from }, i) => from !== gaps[i - 1]?.from);
}

/**
 * Whether the clock that recorded this gap disagrees with ours, which shows `now`. It was another server's, or the data is from a backup.
 * `hasRunThrough`: this server was running when the gap was recorded.
 */
function isFalse({ from, to }: Jump, now: number, hasRunThrough: boolean): boolean {
  if (to < from) return hasRunThrough && now >= from;
  return from - SHORTEST_GAP_MS < now && now < to - SHORTEST_OUTAGE_MS;
}

/** Null if the clock hasn't jumped since the last `beat`, or if a server that came back at the same moment has recorded it. */
function unrecordedJump(latest: Jump | undefined, beat: number, now: number): Jump | null {
  if (latest && latest.from <= beat && latest.to - SHORTEST_GAP_MS < now && now < latest.from) return null;
  const jump = { from: Math.max(beat, latest?.to ?? beat), to: now };
  return isGap(jump) ? jump : null;
}
