/** The metrics served at /metrics. They name no room, player or letter. */
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';

export type Metrics = ReturnType<typeof newMetrics>;

/** Counts by name. They are updated for every letter, so they stay plain numbers until metrics are requested. */
interface Counts {
  readonly add: (name: string) => void;
}

function countsIn(registry: Registry, name: string, help: string, label: string): Counts {
  const counts = new Map<string, number>();
  new Counter({
    name,
    help,
    labelNames: [label],
    registers: [registry],
    collect() {
      this.reset();
      for (const [value, count] of counts) this.inc({ [label]: value }, count);
    },
  });
  return { add: (value) => counts.set(value, (counts.get(value) ?? 0) + 1) };
}

const SECONDS = [0.0005, 0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.25, 0.5, 1, 2, 4];

/** Registered once per process, because these metrics start a timer and an observer that can't be stopped. */
const PROCESS_METRICS = new Registry();
collectDefaultMetrics({ register: PROCESS_METRICS });

export function newMetrics() {
  const registry = Registry.merge([PROCESS_METRICS]);
  const registers = [registry];
  return {
    registry,
    rooms: new Gauge({ name: 'three_armies_rooms', help: 'Rooms in memory', registers }),
    sockets: new Gauge({ name: 'three_armies_sockets', help: 'Connected sockets', registers }),
    disk: new Gauge({ name: 'three_armies_disk_budget_ratio', help: 'Share of the disk budget in use', registers }),
    commands: countsIn(registry, 'three_armies_commands_total', 'Commands executed, by type', 'type'),
    refusals: countsIn(registry, 'three_armies_refusals_total', 'Requests refused, by code', 'code'),
    commit: new Histogram({
      name: 'three_armies_commit_seconds',
      help: 'Duration of one group commit across all rooms',
      buckets: SECONDS,
      registers,
    }),
    publish: new Histogram({
      name: 'three_armies_publish_seconds',
      help: 'Latency from a command to its acknowledgement, including the commit',
      buckets: SECONDS,
      registers,
    }),
    storeFailures: new Counter({
      name: 'three_armies_store_failures_total',
      help: 'Commits that failed and were retried',
      registers,
    }),
    outdated: new Counter({
      name: 'three_armies_outdated_total',
      help: 'Rooms and classes evicted because another server had written to them',
      registers,
    }),
  };
}
