import type { HostDeps } from '../base/deps.ts';
import type { GroupCommit } from '../base/group-commit.ts';
import type { VerdictCache } from './verdict-cache.ts';

export interface RoomDeps extends HostDeps {
  readonly commit: GroupCommit;
  readonly verdicts: VerdictCache;
  /** A code that neither a room nor a class has. */
  readonly freeCode: () => Promise<string>;
}
