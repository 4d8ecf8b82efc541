/**
 * The host runs rooms and classes: in a server behind sockets, in a browser for solo play, or in a test. The code is
 * the same everywhere. All differences between these environments are passed in as arguments.
 */
import { isTeachable } from '../class/protocol.ts';
import { Classes } from './class/classes.ts';
import { legacyGradesOf } from './class/student-activity.ts';
import type { HostDeps } from './base/deps.ts';
import { handOver } from './hand-over.ts';
import { deleteOld } from './retention.ts';
import { evictFromMemory } from './evict-from-memory.ts';
import { createRoomHost, type RoomHost } from './room-host.ts';

export interface Host extends RoomHost {
  readonly classes: Classes;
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

export function createHost(deps: HostDeps): Host {
  const { store, clock, wallTime, limits, log } = deps;
  const { rooms, forks, verdicts, roomDeps } = createRoomHost(deps, {
    hasCode: async (code) => (await classes.find(code)) !== null,
    tellClass: (room) => {
      classes.follow(room).catch((error: unknown) => {
        log.error({ error, room: room.code }, 'failed to sync a class with its room');
      });
    },
  });
  const { commit } = roomDeps;
  const classes: Classes = new Classes({ ...roomDeps, rooms, protocols: deps.protocols.filter(isTeachable) });
  return {
    rooms,
    classes,
    forks,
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
        protocols: deps.protocols,
        store,
        clock,
        limits,
        now: wallTime(),
        isOver: (session) => verdicts.isOver(session),
        inUse: () => new Set([...rooms.streams(), ...classes.streams()]),
        expire: (code, sessions) => classes.expire(code, sessions),
        legacyGrades: (state) => legacyGradesOf(roomDeps, state),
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
