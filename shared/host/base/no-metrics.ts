/** No-op metrics, for hosts that measure nothing. */
import type { HostMetrics } from './deps.ts';

const nothing = (): void => undefined;

export const NO_METRICS: HostMetrics = {
  rooms: { set: nothing },
  commands: { add: nothing },
  commit: { observe: nothing },
  publish: { observe: nothing },
  storeFailures: { inc: nothing },
  outdated: { inc: nothing },
};
