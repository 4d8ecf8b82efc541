import type { Logger } from 'pino';
import type { Clock } from '#shared/host/base/clock.ts';
import type { Store } from '#shared/host/base/store.ts';
import type { Limits } from '../limits/limits.ts';

export interface LmsDeps {
  readonly store: Store;
  readonly clock: Clock;
  /** Milliseconds since 1970. */
  readonly wallTime: () => number;
  readonly limits: Pick<Limits, 'lmsMs' | 'lmsPauseMs' | 'sendingLeaseMs'>;
  readonly log: Logger;
  /** Other servers may use the same store. */
  readonly shared: boolean;
}
