/**
 * The host runs rooms and classes: in a server behind sockets, in a browser for solo play, or in a test. The code is
 * the same everywhere. All differences between these environments are passed in as arguments.
 */
import { isTeachable } from '../class/base/protocol.ts';
import { isPlayable, type BaseProtocols } from '../full-protocol.ts';
import type { Registry } from './base/registry.ts';
import { Classes } from './class/classes.ts';
import type { Classroom } from './class/classroom.ts';
import { trustedTime } from './base/clock-history.ts';
import type { HostDeps } from './base/deps.ts';
import { Outages } from './base/outages.ts';
import type { ServerStore } from './base/store.ts';
import { deleteExpired } from './retention/sweep.ts';
import { createRoomHost, type RoomHost } from './room-host.ts';
import { Room } from './room/room.ts';
import type { Rooms } from './room/rooms.ts';
import { classStream } from './base/stream-names.ts';
import { legacyGradesOf } from './class/single-grades.ts';

export interface Host extends RoomHost {
  readonly classes: Classes;
  /** The store refuses to write at the moment: nobody can act. */
  readonly stalled: () => boolean;
  /** Evicts rooms and classes that have had no subscribers for a while, and repairs the stored names of classes. */
  readonly sweep: () => void;
  /** Evicts rooms and classes until they need about `bytes`. Those with subscribers are evicted only if `isShort`. */
  readonly evict: (bytes: number, isShort: boolean) => void;
  /** Drops rooms and classes that another host has written to or deleted. Their subscribers reconnect. */
  readonly dropStale: () => Promise<void>;
  /** Deletes the streams that are older than the retention limits. Resolves to their names. */
  readonly deleteOld: () => Promise<readonly string[]>;
  /** Hands all rooms and classes over to other hosts, in small batches with a pause between them. */
  readonly handOver: (pause: () => Promise<void>) => Promise<void>;
  /** Stops all activity. Resolves once all decided commands are durable and answered. */
  readonly stop: () => Promise<void>;
}

export function createHost({
  protocols,
  ...rest
}: Omit<HostDeps, 'protocols'> & { readonly protocols: BaseProtocols; readonly store: ServerStore }): Host {
  const deps = { ...rest, protocols: protocols.filter(isPlayable) };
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
  const outages = new Outages(deps, () => {
    for (const { code, downtime } of classes) {
      downtime.moveDeadlines().catch((error: unknown) => {
        log.error({ error, class: code }, 'failed to move the deadlines after an outage');
      });
    }
  });
  const classes: Classes = new Classes({ ...roomDeps, rooms, outages, protocols: protocols.filter(isTeachable) });
  clock.onWaking?.((standstill) => {
    for (const one of [...rooms, ...classes]) one.afterStandstill(standstill);
    void outages.beat();
  });
  return {
    rooms,
    classes,
    forks,
    verdicts,
    stalled: () => commit.stalled,
    sweep: () => {
      rooms.sweep(limits.idleMinutes);
      for (const { names } of classes) void names.repair();
      classes.sweep(limits.idleMinutes);
    },
    evict: (bytes, isShort) => evictFromMemory([...loadOf(rooms), ...loadOf(classes)], bytes, isShort),
    dropStale: async () => {
      const streams = [...rooms, ...classes].flatMap((one) => one.held().map(({ stream }) => stream));
      const stored = [...classes].filter(({ code, state, gone }) => state.code === code && !gone);
      const lengths = await store.lengths(streams);
      rooms.dropStale(lengths);
      classes.dropStale(lengths);
      for (const one of stored) if (!one.gone && !lengths.get(classStream(one.code))) classes.dropWithRooms(one);
    },
    deleteOld: async () => {
      // The clock may have jumped.
      if (!(await outages.refresh())) return [];
      return deleteExpired({
        protocols,
        store,
        clock,
        limits,
        now: trustedTime(outages.known, outages.now()),
        downtimes: outages.known,
        loaded: (code) => classes.running(code)?.state ?? null,
        isOver: (session) => verdicts.isOver(session),
        inUse: () => new Set([...rooms.streams(), ...classes.streams()]),
        expire: (code, sessions) => classes.expire(code, sessions),
        endTrial: (code) => classes.endTrial(code),
        legacyGrades: (state) => legacyGradesOf(roomDeps, state),
      });
    },
    handOver: (pause) => handOver(rooms, classes, pause),
    stop: async () => {
      for (const { downtime } of classes) downtime.noteStandstill({ from: wallTime() });
      rooms.stop();
      classes.stop();
      await Promise.all([commit.drained(), outages.stop()]);
      await Promise.all(
        [...classes].flatMap(({ archive, names, reasons }) => [archive.settled(), names.repair(), reasons.settled()]),
      );
    },
  };
}

/** The maximum number of steps in a handover, regardless of the number of rooms and classes. */
const HANDOVER_STEPS = 20;

/** A class moves together with its rooms. Subscribers reconnect once all decided events are durable. */
async function handOver(rooms: Rooms, classes: Classes, pause: () => Promise<void>): Promise<void> {
  const homes = new Map<string, (() => Promise<void>)[]>();
  const add = (home: string, move: () => Promise<void>): void => {
    const others = homes.get(home) ?? [];
    others.push(move);
    homes.set(home, others);
  };
  for (const room of rooms) add(room.state.class ?? room.code, () => rooms.handOver(room));
  for (const classroom of classes) add(classroom.code, () => classes.handOver(classroom));
  const all = [...homes.values()];
  const atOnce = Math.ceil(all.length / HANDOVER_STEPS);
  for (let done = 0; done < all.length; done += atOnce) {
    const next = all.slice(done, done + atOnce).flat();
    await Promise.all(next.map((move) => move()));
    await pause();
  }
}

/** Estimated bytes for an empty room or class, an army in a game, a room event, and a roster line. */
const BYTES = { empty: 16_000, army: 20_000, event: 300, listed: 600 };
/** The share of a room's log size that counts as memory, because only the command ids of its earlier games are kept there. */
const COMMAND_ID_SHARE = 1 / 8;

function weightOf(item: Room | Classroom): number {
  // A class holds its snapshot both as text and as state.
  if (!(item instanceof Room)) return BYTES.empty + 4 * item.size() + item.names.roster.length * BYTES.listed;
  const events = item.held().reduce((sum, { length }) => sum + length, 0);
  return (
    BYTES.empty + (item.game?.header.armies ?? 0) * BYTES.army + events * BYTES.event + item.size() * COMMAND_ID_SHARE
  );
}

function loadOf<Item extends Room | Classroom>(registry: Registry<Item>) {
  return [...registry]
    .filter(({ gone }) => !gone)
    .map((item) => ({
      weight: weightOf(item),
      tabs: item.presence.tabs,
      idle: item.idleFor(),
      evict: () => registry.handOver(item),
    }));
}

/**
 * Evicted items are loaded again on request. Evicts the longest idle first. Then evicts those with the fewest subscribers, the largest first. `isShort`
 * means that memory is really running out. An estimate alone never evicts an item with subscribers.
 */
function evictFromMemory(all: ReturnType<typeof loadOf>, bytes: number, isShort: boolean): void {
  let over = all.reduce((sum, { weight }) => sum + weight, -bytes);
  if (over <= 0) return;
  for (const { weight, tabs, evict } of all.sort((a, b) => a.tabs - b.tabs || b.idle - a.idle || b.weight - a.weight)) {
    if (over <= 0 || (tabs > 0 && !isShort)) return;
    over -= weight;
    void evict();
  }
}
