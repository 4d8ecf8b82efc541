/** The whole server without its process: dependencies go in, something that can be closed comes out. */
import { roomStream } from '../shared/host/base/stream-names.ts';
import { createServer, type Server as HttpServer } from 'node:http';
import type { Socket as NetSocket } from 'node:net';
import { getHeapStatistics } from 'node:v8';
import type { Logger } from 'pino';
import type { Clock } from '../shared/host/base/clock.ts';
import type { Ids } from '../shared/host/base/deps.ts';
import { createHost } from '../shared/host/host.ts';
import type { Store } from '../shared/host/base/store.ts';
import { WIRE_VERSION } from '../shared/wire/wire.ts';
import type { Config } from './config.ts';
import { createApp } from './http/app.ts';
import { serveUnder } from './http/base-path.ts';
import { linkKeyIn } from './http/link-signing-key.ts';
import { createRoutes } from './http/routes.ts';
import { clusterReadiness } from './cluster-readiness.ts';
import type { JudgeGame } from '../shared/host/base/judge-game.ts';
import { clientsBehind } from './system/client-address.ts';
import { newMetrics } from './system/metrics.ts';
import { lanOf } from './system/network-addresses.ts';
import { randomIds } from './system/random-ids.ts';
import { withDamageLog } from './store/log-damaged-streams.ts';
import { pacingReads } from './store/paced-reads.ts';
import { HANDLERS } from './socket/handlers/all.ts';
import type { SharedGuessCounter } from './limits/shared-guess-counter.ts';
import { newRateLimits } from './limits/rate-limiters.ts';
import { createSockets } from './socket/socket-server.ts';
import { systemClock, wallTime as systemWallTime } from './system/system-clock.ts';

export interface ApplicationOptions {
  /** The folder of the built client. */
  readonly page: string;
  readonly config: Omit<Config, 'port' | 'data' | 'database' | 'logLevel'>;
  /** Other servers may have the same store. */
  readonly shared?: boolean;
  /** They count guesses with this one. */
  readonly together?: SharedGuessCounter | null;
  /** The newest that it speaks. A test has servers of two versions. */
  readonly wireVersion?: number;
  readonly store: Store;
  readonly judge: JudgeGame;
  readonly log: Logger;
  readonly clock?: Clock;
  /** Milliseconds since 1970. */
  readonly wallTime?: () => number;
  /** 0 ≤ x < 1, for the pace of bots. */
  readonly chance?: () => number;
  /** Some of them are a test's own, such as the seed of a game. */
  readonly ids?: Partial<Pick<Ids, 'code' | 'session' | 'seed'>>;
}

export interface Application {
  readonly http: HttpServer;
  /** Answers what is under way, makes it durable, and stops. */
  readonly close: () => Promise<void>;
}

const SWEEP_MS = 60_000;
const SHED_MS = 1000;
/** What a character of a log takes while it is read. */
const READING_BYTES = 4;
/** Whoever comes back after a restart comes first. */
const FIRST_DELETE_MS = 3000;
const DELETE_OLD_MS = 60 * 60_000;
/** Who has not answered the farewell by then is asleep, or does not want to. */
const FAREWELL_MS = 1000;

export function createApplication(options: ApplicationOptions): Application {
  const { page, config, log, clock = systemClock, wallTime = systemWallTime, chance = Math.random } = options;
  const { shared = false, wireVersion = WIRE_VERSION } = options;
  const { host: address, base, limits, origins, classPassword } = config;
  const memory = limits.heapShare * getHeapStatistics().heap_size_limit;
  // A server that takes over from another has to read hundreds of rooms at once.
  const store = withDamageLog(shared ? options.store : pacingReads(options.store, clock, memory / READING_BYTES), log);
  const metrics = newMetrics();
  const host = createHost({
    store,
    clock,
    wallTime,
    ids: { ...randomIds, ...options.ids },
    chance,
    judge: options.judge,
    limits,
    log,
    metrics,
    lan: lanOf(address, clock),
  });
  const { rooms, classes, forks, verdicts } = host;
  const rateLimits = newRateLimits(limits, clock, options.together);
  const clientOf = clientsBehind(config.trustsProxy, log);
  const routes = createRoutes({
    forks,
    share: { store, rooms, classes, limits, wallTime, clock, linkKey: linkKeyIn(store) },
    rateLimits,
    limits,
    log,
    clientOf,
    origins,
  });
  const healthy = () => !host.stalled();
  const ready = () => many?.ready() ?? healthy();
  const http = createServer(
    createApp({ page, base, log, clientOf, metrics, showMetrics: config.metrics, healthy, ready, routes }),
  );
  // A connection that has become a websocket is none of those that the server of http would close.
  const connections = new Set<NetSocket>();
  http.on('connection', (connection) => {
    connections.add(connection);
    connection.on('close', () => connections.delete(connection));
  });
  const elsewhere = new Set<string>();
  const sockets = createSockets(http, {
    elsewhere,
    handlers: HANDLERS,
    rooms,
    classes,
    classPassword,
    verdicts,
    rateLimits,
    clientOf,
    limits,
    clock,
    metrics,
    log,
    origins,
    shared,
    wireVersion,
    tokenHash: randomIds.tokenHash,
    keepName: (code, member, name) => store.setName(roomStream(code), member, name),
  });
  const many = shared ? clusterReadiness(host, sockets, log, { elsewhere, wireVersion }) : null;
  serveUnder(base, http);
  const deleteOld = (): void => {
    host.deleteOld().then(
      (deleted) => {
        if (deleted.length > 0) log.info({ deleted: deleted.length }, 'what was old is deleted');
      },
      (error: unknown) => {
        log.error({ error }, 'what is old could not be deleted');
      },
    );
  };
  // A server that is started every morning never runs for long.
  const first = setTimeout(deleteOld, FIRST_DELETE_MS);
  first.unref();
  const deleting = setInterval(deleteOld, DELETE_OLD_MS);
  deleting.unref();
  const sweeping = setInterval(() => {
    host.sweep();
    rateLimits.writes.sweep();
  }, SWEEP_MS);
  sweeping.unref();
  const shedding = setInterval(() => {
    host.evict(memory, getHeapStatistics().used_heap_size > 2 * memory);
  }, SHED_MS);
  shedding.unref();

  return {
    http,
    close: async () => {
      await many?.leave();
      many?.stop();
      clearInterval(sweeping);
      clearInterval(shedding);
      clearTimeout(first);
      clearInterval(deleting);
      // What was asked before this moment is durable, and answered, before anything is cut.
      await host.stop();
      await Promise.race([sockets.close(), later(FAREWELL_MS)]);
      for (const connection of connections) connection.destroy();
      await store.close();
    },
  };
}

function later(milliseconds: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, milliseconds).unref();
  });
}
