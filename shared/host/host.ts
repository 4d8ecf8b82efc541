/**
 * Rooms and classes that run: in a server behind sockets, in a browser for who plays alone, in a test. It is the same
 * host everywhere. Whatever differs between those places comes in as an argument.
 */
import { Classes } from './class/classes.ts';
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
  /** Takes out of memory what nobody has had open for a while. */
  readonly sweep: () => void;
  /** Takes rooms and classes out of memory until they need about so many bytes. Open ones go only if it `isShort`. */
  readonly evict: (bytes: number, isShort: boolean) => void;
  /** Drops what another host has written to meanwhile: whoever has it open connects again. */
  readonly dropBehind: () => Promise<void>;
  /** Deletes what is older than the limits say. Resolves to the names of the streams. */
  readonly deleteOld: () => Promise<readonly string[]>;
  /** Other hosts take over all that this one has, a few rooms between two pauses. */
  readonly handOver: (pause: () => Promise<void>) => Promise<void>;
  /** Nothing acts any more. Resolves once all that was decided is durable and answered. */
  readonly stop: () => Promise<void>;
}

/** In the log, of a commit that went wrong: there may be one for each room. */
const STREAMS_NAMED = 10;

export function createHost(deps: HostDeps): Host {
  const { store, clock, wallTime, metrics, limits, log, ids } = deps;
  const commit = new GroupCommit({
    store,
    clock,
    metrics,
    onTrouble: (error, appends) => {
      const stream = appends.slice(0, STREAMS_NAMED).map((append) => append.stream);
      log.error({ error, stream: stream.join(' ') }, 'a commit went wrong; what the store refuses is tried again');
    },
  });
  const verdicts = new VerdictCache(store, deps.judge);
  // Rooms and classes share their codes, and a room tells its class what goes on in it.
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
        log.error({ error, room: room.code }, 'a class could not follow its room');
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
      }),
    handOver: (pause) => handOver(rooms, classes, pause),
    stop: async () => {
      rooms.stop();
      classes.stop();
      await commit.drained();
    },
  };
}
