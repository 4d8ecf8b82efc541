import type { Logger } from 'pino';
import type { Classes } from '#shared/host/class/whole/classes.ts';
import type { Rooms } from '#shared/host/room/rooms.ts';
import type { VerdictCache } from '#shared/host/room/verdict-cache.ts';
import type { DiskBudget } from '../limits/disk-budget.ts';
import type { Limits } from '../limits/limits.ts';
import type { Metrics } from '../system/metrics.ts';
import type { Clock } from '#shared/host/base/clock.ts';
import type { RateLimits } from '../limits/rate-limiters.ts';
import type { ClientAddressOf } from '../system/client-address.ts';
import type { BaseProtocols } from '#shared/full-protocol.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { Lms } from '../lms/lms.ts';
import type { SignIn } from '../sign-in/sign-in.ts';
import type { ClassPassword } from './class-password.ts';

export interface SocketDeps {
  readonly protocols: BaseProtocols;
  readonly rooms: Rooms;
  readonly classes: Classes;
  readonly classPassword: ClassPassword;
  /** Resolves to the id of the demonstration's past, once the store has it. */
  readonly demoPast: () => Promise<string>;
  /** Campus sign-in, or why there is none. */
  readonly signIn: SignIn | Refused;
  readonly lms: Lms;
  /** Only the accounts that the operator lists may open a class. */
  readonly limitsClasses: boolean;
  readonly verdicts: VerdictCache;
  readonly tokenHash: (token: string) => string;
  readonly rateLimits: RateLimits;
  readonly disk: DiskBudget;
  readonly clientOf: ClientAddressOf;
  readonly limits: Limits;
  readonly clock: Clock;
  readonly metrics: Metrics;
  readonly log: Logger;
  /** Rooms and classes with logs that only a newer server version can read. */
  readonly elsewhere: Set<string>;
}
