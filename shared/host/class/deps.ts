/** What all classes of a host share. */
import type { HostDeps } from '../base/deps.ts';
import type { Rooms } from '../room/rooms.ts';
import type { GroupCommit } from '../base/group-commit.ts';
import type { VerdictCache } from '../room/verdict-cache.ts';
import type { Classroom } from './classroom.ts';

export interface ClassDeps extends HostDeps {
  readonly commit: GroupCommit;
  readonly rooms: Rooms;
  readonly verdicts: VerdictCache;
  /** A code that neither a room nor a class has. */
  readonly freeCode: () => Promise<string>;
  /** Takes a class out of memory: somebody else has written to its log. */
  readonly drop: (classroom: Classroom) => void;
}
