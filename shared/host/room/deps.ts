/** What all rooms of a host share. */
import type { HostDeps } from '../base/deps.ts';
import type { GroupCommit } from '../base/group-commit.ts';
import type { VerdictCache } from './verdict-cache.ts';
import type { Room } from './room.ts';

export interface RoomDeps extends HostDeps {
  readonly commit: GroupCommit;
  readonly verdicts: VerdictCache;
  /** A code that neither a room nor a class has. */
  readonly freeCode: () => Promise<string>;
  /** Takes a room out of memory: somebody else has written to its log. */
  readonly drop: (room: Room) => void;
  /** A room of a class was read, or a game has begun or ended in it. */
  readonly tellClass: (room: Room) => void;
}
