/** Builds the whole server from its dependencies, without the process setup. The result can be closed. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createServer, type Server as HttpServer } from 'node:http';
import type { Socket as NetSocket } from 'node:net';
import { getHeapStatistics } from 'node:v8';
import type { Logger } from 'pino';
import type { Clock } from '#shared/host/base/clock.ts';
import type { Ids, Log } from '#shared/host/base/deps.ts';
import { createHost } from '#shared/host/host.ts';
import { DamagedStream, type ServerStore } from '#shared/host/base/store.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import type { Config } from './config.ts';
import { pastInstaller, readBuiltPast, withSharedPasts } from './demo/shared-pasts.ts';
import { createApp } from './http/app.ts';
import { stripBasePath } from './http/base-path.ts';
import { createRoutes } from './http/routes.ts';
import { clusterReadiness } from './cluster-readiness.ts';
import type { JudgeGame } from '#shared/host/base/judge-game.ts';
import { linkKeyLoader } from './http/signed-link.ts';
import { clientAddressResolver } from './system/client-address.ts';
import { newMetrics } from './system/metrics.ts';
import { lanOf } from './system/network-addresses.ts';
import { randomIds } from './system/random-ids.ts';
import { pacingReads } from './store/paced-reads.ts';
import { createApi } from './socket/handlers/all.ts';
import type { SharedGuessCounter } from './limits/shared-guess-counter.ts';
import { DiskBudget } from './limits/disk-budget.ts';
import { newRateLimits } from './limits/rate-limiters.ts';
import { ClassPassword } from './socket/class-password.ts';
import { createSockets } from './socket/socket-server.ts';
import { startLms } from './lms/lms.ts';
import { startSignIn } from './sign-in/sign-in.ts';
import { systemClock, wallTime as systemWallTime } from './system/system-clock.ts';
import { isPlayable, type BaseProtocols } from '#shared/full-protocol.ts';
import { DesignChecks, type JudgeDesign } from './judge/design-checks.ts';
import { isClassLog } from '#shared/host/base/stream-names.ts';

export interface ApplicationOptions {
  readonly protocols: BaseProtocols;
  /** The folder of the built client. */
  readonly page: string;
  readonly config: Omit<Config, 'port' | 'data' | 'database' | 'logLevel'>;
  /** True if other servers may use the same store. */
  readonly shared?: boolean;
  /** The guess counter that is shared with those servers. */
  readonly sharedCounter?: SharedGuessCounter | null;
  /** The newest wire version that this server supports. A test runs servers of two versions. */
  readonly wireVersion?: number;
  readonly store: ServerStore;
  readonly judge: JudgeGame;
  readonly judgeDesign: JudgeDesign;
  readonly log: Logger;
  readonly clock?: Clock;
  /** Milliseconds since 1970. */
  readonly wallTime?: () => number;
  /** 0 ≤ x < 1, for the pace of bots. */
  readonly chance?: () => number;
  /** Overrides for tests, such as the seed of a game. */
  readonly ids?: Partial<Pick<Ids, 'code' | 'session' | 'seed'>>;
}

export interface Application {
  readonly http: HttpServer;
  /** Answers pending requests, makes their writes durable, and stops. */
  readonly close: () => Promise<void>;
}

const SWEEP_MS = 60_000;
const EVICT_MS = 1000;
const MEASURE_DISK_MS = 1000;
/** Bytes of memory per character of a log while it is read. */
const READING_BYTES = 4;
/** Delays the first deletion, so that clients that reconnect after a restart are served first. */
const FIRST_DELETE_MS = 3000;
const DELETE_OLD_MS = 60 * 60_000;
/** Time to wait for clients to acknowledge the close. After that, their connections are destroyed. */
const CLOSE_TIMEOUT_MS = 1000;
/**
 * How long a connection may be idle. A proxy must be the first to close it, or a request can cross our close and get a 502.
 * Caddy keeps one for two minutes, and Tailscale and cloudflared for 90 seconds. The rest is a margin for other proxies.
 */
const IDLE_CONNECTION_MS = 330_000;

export function createApplication(options: ApplicationOptions): Application {
  const { page, config, log, clock = systemClock, wallTime = systemWallTime, chance = Math.random } = options;
  const { protocols, shared = false, wireVersion = WIRE_VERSION } = options;
  const { host: address, base, publicUrl, limits } = config;
  const origins = publicUrl === null ? config.origins : [...config.origins, new URL(publicUrl).origin];
  const memory = limits.heapShare * getHeapStatistics().heap_size_limit;
  // Reads from a shared store aren't paced: a server that takes over from another has to read hundreds of rooms at once.
  const paced = shared ? options.store : pacingReads(options.store, clock, memory / READING_BYTES);
  const store = withSharedPasts(withDamageLog(paced, log), wallTime);
  const metrics = newMetrics();
  const disk = new DiskBudget(limits.diskBytes, options.store.diskUse, log);
  const hostDeps = {
    protocols,
    store,
    clock,
    wallTime,
    ids: { ...randomIds, ...options.ids },
    chance,
    judge: options.judge,
    limits,
    log,
    metrics,
    lan: publicUrl === null ? lanOf(address, clock) : () => [],
    diskShare: () => disk.share,
  };
  const host = createHost({ ...hostDeps, pacesCommits: true });
  const { rooms, classes, forks, verdicts } = host;
  const rateLimits = newRateLimits(limits, clock, options.sharedCounter);
  const clientOf = clientAddressResolver(config.trustsProxy, log);
  const linkKey = linkKeyLoader(store);
  const routes = createRoutes({
    store,
    classes,
    forks,
    share: {
      protocols: protocols.filter(isPlayable),
      store,
      verdicts,
      rooms,
      classes,
      limits,
      wallTime,
      clock,
      linkKey,
    },
    rateLimits,
    disk,
    limits,
    log,
    clientOf,
    origins,
    base,
  });
  const lms = startLms({ store, clock, wallTime, limits, log, shared });
  const healthy = () => !host.stalled();
  const ready = () => cluster?.ready() ?? healthy();
  const hasSignIn = config.signIn !== undefined;
  const http = createServer(
    // Until its first request, a connection that a proxy has opened in advance falls under the other two timeouts.
    { keepAliveTimeout: IDLE_CONNECTION_MS, headersTimeout: IDLE_CONNECTION_MS, requestTimeout: IDLE_CONNECTION_MS },
    createApp({
      page,
      base,
      publicUrl,
      hasSignIn,
      lms,
      log,
      clientOf,
      metrics,
      showMetrics: config.metrics,
      healthy,
      ready,
      routes,
    }),
  );
  // Tracks all connections, because the HTTP server does not close those that were upgraded to WebSocket.
  const connections = new Set<NetSocket>();
  http.on('connection', (connection) => {
    connections.add(connection);
    connection.on('close', () => connections.delete(connection));
  });
  const elsewhere = new Set<string>();
  const sockets = createSockets(http, {
    protocols,
    elsewhere,
    ...createApi(protocols),
    designs: new DesignChecks(options.judgeDesign),
    rooms,
    classes,
    classPassword: new ClassPassword(config, store),
    demoPast: pastInstaller(store, readBuiltPast),
    signIn: startSignIn(config.signIn, { storedKey: linkKey, wallTime, timeoutMs: limits.signInMs, log }),
    lms,
    limitsClasses: config.signIn?.limitsClasses ?? false,
    verdicts,
    rateLimits,
    disk,
    clientOf,
    limits,
    clock,
    metrics,
    log,
    origins,
    shared,
    wireVersion,
    tokenHash: randomIds.tokenHash,
  });
  const cluster = shared ? clusterReadiness(host, sockets, log, { elsewhere, wireVersion, clock }) : null;
  stripBasePath(base, http);
  const deleteOld = (): void => {
    host.deleteOld().then(
      (deleted) => {
        for (const stream of deleted.filter(isClassLog)) log.warn({ stream }, 'deleted a class that had expired');
        if (deleted.length > 0) log.info({ deleted: deleted.length }, 'deleted expired data');
      },
      (error: unknown) => {
        log.error({ error }, 'failed to delete expired data');
      },
    );
  };
  const scrub = (): void => {
    store.scrub?.().catch((error: unknown) => {
      log.error({ error }, 'failed to check the stored names');
    });
  };
  const measureDisk = (): void => {
    void disk.refresh().then(() => metrics.disk.set(disk.share));
  };
  measureDisk();
  const timers = [
    // Also deletes soon after the start: a server that is started every morning never runs for long.
    setTimeout(deleteOld, FIRST_DELETE_MS),
    setInterval(deleteOld, DELETE_OLD_MS),
    setTimeout(scrub, FIRST_DELETE_MS),
    setInterval(scrub, DELETE_OLD_MS),
    setInterval(host.sweep, SWEEP_MS),
    setInterval(() => rateLimits.writes.sweep(), SWEEP_MS),
    setInterval(() => host.evict(memory, getHeapStatistics().used_heap_size > 2 * memory), EVICT_MS),
    setInterval(measureDisk, MEASURE_DISK_MS),
  ];
  for (const timer of timers) timer.unref();

  return {
    http,
    close: async () => {
      await cluster?.leave();
      cluster?.stop();
      for (const timer of timers) clearTimeout(timer);
      // Earlier requests become durable and are answered before any connection is closed.
      await Promise.all([host.stop(), lms.sender.stop()]);
      await Promise.race([sockets.close(), sleep(CLOSE_TIMEOUT_MS, null, { ref: false })]);
      for (const connection of connections) connection.destroy();
      await store.close();
    },
  };
}

function withDamageLog(store: ServerStore, log: Pick<Log, 'error'>): ServerStore {
  const logged = new Set<string>();
  return {
    ...store,
    read: async (stream, after) => {
      try {
        return await store.read(stream, after);
      } catch (error) {
        if (error instanceof DamagedStream && !logged.has(stream)) {
          logged.add(stream);
          log.error({ error, stream }, 'skipping a corrupt stream; other streams are unaffected');
        }
        throw error;
      }
    },
  };
}
