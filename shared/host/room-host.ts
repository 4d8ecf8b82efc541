/** The part of a host that runs rooms. A browser runs it alone for solo games, and so downloads no class code. */
import type { HostDeps } from './base/deps.ts';
import { GroupCommit } from './base/group-commit.ts';
import type { RoomDeps } from './room/deps.ts';
import { Forks } from './room/fork.ts';
import type { Room } from './room/room.ts';
import { Rooms } from './room/rooms.ts';
import { VerdictCache } from './room/verdict-cache.ts';

export interface RoomHost {
  readonly rooms: Rooms;
  readonly forks: Forks;
  readonly verdicts: VerdictCache;
}

/** Rooms and classes share one namespace of codes, and a room notifies its class of changes. */
interface ClassHooks {
  readonly hasCode: (code: string) => Promise<boolean>;
  readonly tellClass: (room: Room) => void;
}

const NO_CLASSES: ClassHooks = { hasCode: () => Promise.resolve(false), tellClass: () => undefined };

/** The maximum number of streams named in the error log for a failed commit. A commit may include every room. */
const STREAMS_NAMED = 10;

export function createRoomHost(
  deps: HostDeps,
  { hasCode, tellClass } = NO_CLASSES,
): RoomHost & { readonly roomDeps: RoomDeps } {
  const { store, clock, metrics, log, ids } = deps;
  const commit = new GroupCommit({
    store,
    clock,
    metrics,
    pacesCommits: deps.pacesCommits,
    onError: (error, appends) => {
      const stream = appends.slice(0, STREAMS_NAMED).map((append) => append.stream);
      log.error({ error, stream: stream.join(' ') }, 'commit failed; writes that the store rejected will be retried');
    },
  });
  const verdicts = new VerdictCache(deps.protocols, store, deps.judge);
  const freeCode = async (): Promise<string> => {
    for (;;) {
      const code = ids.code();
      if ((await rooms.find(code)) === null && !(await hasCode(code))) return code;
    }
  };
  const roomDeps = { ...deps, commit, verdicts, freeCode };
  const rooms = new Rooms({ ...roomDeps, tellClass });
  return { rooms, forks: new Forks(roomDeps), verdicts, roomDeps };
}
