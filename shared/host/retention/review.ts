/** What the reviews of classes and of rooms have in common. */
import type { ClassState } from '../../class/whole/types.ts';
import type { LegacyGrades } from '../../class/evidence/mark-pair.ts';
import { latestTimeOf } from '../base/clock-history.ts';
import type { Downtimes } from '../base/outages.ts';
import type { ServerStore } from '../base/store.ts';
import type { DayLimits } from '../class/retention-policy.ts';
import type { ReadingDeps } from '../class/snapshots.ts';

export interface Sweep extends ReadingDeps {
  readonly store: ServerStore;
  readonly limits: DayLimits;
  /** In milliseconds since 1970. It leaves out the clock's recent jumps ahead. */
  readonly now: number;
  readonly downtimes: Downtimes;
  readonly isOver: (session: string) => Promise<boolean>;
  /** The streams now in memory. They may be written to at any moment. */
  readonly inUse: () => ReadonlySet<string>;
  /** The state of a class that is in memory. */
  readonly loaded: (code: string) => ClassState | null;
  /** Tells a class in memory which of its games are deleted. Resolves to false if the class is not in memory. */
  readonly expire: (code: string, sessions: readonly string[]) => Promise<boolean>;
  /** Deletes a class with everything in it, even if it is in use. */
  readonly endTrial: (code: string) => Promise<void>;
  /** Computes the grades that an earlier release showed for a class, from its games. */
  readonly legacyGrades: (state: ClassState) => Promise<LegacyGrades>;
}

/** Restoring a backup counts as using everything in it, and correcting a clock that was behind as using what it dated. Null if there is no such stream. */
export async function lastUse({ store, downtimes }: Sweep, stream: string): Promise<number | null> {
  const at = await store.lastAt(stream);
  return at === null ? null : latestTimeOf(downtimes, Math.max(at, downtimes.restoredAt));
}

/** A write of this many takes a few milliseconds, which is how long it holds up a move. */
const STREAMS_AT_ONCE = 500;

export async function setAllDue(store: ServerStore, streams: readonly string[], moment: number): Promise<void> {
  for (let at = 0; at < streams.length; at += STREAMS_AT_ONCE)
    await store.setDue(streams.slice(at, at + STREAMS_AT_ONCE), moment);
}
