import type { ClassProtocols } from '../../class/base/protocol.ts';
import type { HostDeps } from '../base/deps.ts';
import type { Rooms } from '../room/rooms.ts';
import type { GroupCommit } from '../base/group-commit.ts';
import type { VerdictCache } from '../room/verdict-cache.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import type { Outages } from '../base/outages.ts';

export type ActivityDeps = Pick<ClassDeps, 'store' | 'clock' | 'verdicts'> & { readonly protocols: Outlined };

export interface ClassDeps extends Omit<HostDeps, 'protocols'> {
  readonly protocols: ClassProtocols;
  readonly commit: GroupCommit;
  readonly rooms: Rooms;
  readonly outages: Pick<Outages, 'known' | 'now' | 'refresh'>;
  readonly verdicts: VerdictCache;
  /** A code that neither a room nor a class has. */
  readonly freeCode: () => Promise<string>;
}
