/**
 * The host runs rooms and classes: in a server behind sockets, in a browser for solo play, or in a test. The code is
 * the same everywhere. All differences between these environments are passed in as arguments.
 */
import { Classes } from './class/classes.ts';
import { legacyGradesOf } from './class/student-activity.ts';
import type { HostDeps } from './base/deps.ts';
import { handOver } from './hand-over.ts';
import { deleteOld } from './retention.ts';
import { evictFromMemory } from './evict-from-memory.ts';
import { Forks } from './room/fork.ts';
import { Rooms } from './room/rooms.ts';
import { GroupCommit } from './base/group-commit.ts';
import { VerdictCache } from './room/verdict-cache.ts';

export interface Host {
  readonly rooms: Rooms;
  readonly classes: Classes;
  readonly forks: Forks;
  readonly verdicts: VerdictCache;
  /** The store refuses to write at the moment: nobody can act. */
  readonly stalled: () => boolean;
  /** Evicts rooms and classes that have had no subscribers for a while. */
  readonly sweep: () => void;
  /** Evicts rooms and classes until they need about `bytes`. Those with subscribers are evicted only if `isShort`. */
  readonly evict: (bytes: number, isShort: boolean) => void;
  /** Drops rooms and classes that another host has written to meanwhile. Their subscribers reconnect. */
  readonly dropBehind: () => Promise<void>;
  /** Deletes the streams that are older than the retention limits. Resolves to their names. */
  readonly deleteOld: () => Promise<readonly string[]>;
  /** Hands all rooms and classes over to other hosts, in small batches with a pause between them. */
  readonly handOver: (pause: () => Promise<void>) => Promise<void>;
  /** Stops all activity. Resolves once all decided commands are durable and answered. */
  readonly stop: () => Promise<void>;
}

/** The maximum number of streams named in the error log for a failed commit. A commit may include every room. */
const STREAMS_NAMED = 10;

export function createHost(deps: HostDeps): Host {
  const { store, clock, wallTime, metrics, limits, log, ids } = deps;
  const commit = new GroupCommit({
    store,
    clock,
    metrics,
    onTrouble: (error, appends) => {
      const stream = appends.slice(0, STREAMS_NAMED).map((append) => append.stream);
      log.error({ error, stream: stream.join(' ') }, 'commit failed; writes that the store rejected will be retried');
    },
  });
  const verdicts = new VerdictCache(store, deps.judge);
  // Rooms and classes share one namespace of codes, and a room notifies its class of changes.
  const freeCode = async (): Promise<string> => {
    for (;;) {
      const code = ids.code();
      if ((await rooms.find(code)) === null && (await classes.find(code)) === null) return code;
    }
  };
  const both = { ...deps, commit, verdicts, freeCode };
  const rooms = new Rooms({
    ...both,
    tellClass: (room) => {
      classes.follow(room).catch((error: unknown) => {
        log.error({ error, room: room.code }, 'failed to sync a class with its room');
      });
    },
  });
  const classes = new Classes({ ...both, rooms });
  return {
    rooms,
    classes,
    forks: new Forks(both),
    verdicts,
    stalled: () => commit.stalled,
    sweep: () => {
      rooms.sweep(limits.idleMinutes);
      classes.sweep(limits.idleMinutes);
    },
    evict: (bytes, isShort) => {
      evictFromMemory(rooms, classes, bytes, isShort);
    },
    dropBehind: async () => {
      const streams = [...rooms, ...classes].flatMap((one) => one.held().map(({ stream }) => stream));
      const lengths = await store.lengths(streams);
      rooms.dropBehind(lengths);
      classes.dropBehind(lengths);
    },
    deleteOld: () =>
      deleteOld({
        store,
        clock,
        limits,
        now: wallTime(),
        isOver: (session) => verdicts.isOver(session),
        inUse: () => new Set([...rooms.streams(), ...classes.streams()]),
        expire: (code, sessions) => classes.expire(code, sessions),
        legacyGrades: (state) => legacyGradesOf(both, state),
      }),
    handOver: (pause) => handOver(rooms, classes, pause),
    stop: async () => {
      rooms.stop();
      classes.stop();
      await commit.drained();
      await Promise.all([...classes].map(({ archive }) => archive.settled()));
    },
  };
}
