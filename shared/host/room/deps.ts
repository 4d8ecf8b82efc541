/** Dependencies shared by all rooms of a host. */
import type { HostDeps } from '../base/deps.ts';
import type { GroupCommit } from '../base/group-commit.ts';
import type { VerdictCache } from './verdict-cache.ts';
import type { Room } from './room.ts';

export interface RoomDeps extends HostDeps {
  readonly commit: GroupCommit;
  readonly verdicts: VerdictCache;
  /** A code that neither a room nor a class has. */
  readonly freeCode: () => Promise<string>;
  /** Evicts a room from memory after another writer has appended to its log. */
  readonly drop: (room: Room) => void;
  /** Notifies the class that one of its rooms was loaded, or that a game began or ended there. */
  readonly tellClass: (room: Room) => void;
}
