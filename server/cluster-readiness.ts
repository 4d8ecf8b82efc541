/**
 * Readiness and handover for a server that shares its store with other servers. The servers do not know each other. The
 * log resolves conflicts between them, and the load balancer routes the clients.
 */
import { ServerResponse, STATUS_CODES, type IncomingMessage } from 'node:http';
import { every } from '#shared/host/base/clock.ts';
import type { Log } from '#shared/host/base/deps.ts';
import type { Host } from '#shared/host/host.ts';
import type { Sockets, SocketsOptions } from './socket/socket-server.ts';

export interface ClusterReadiness {
  readonly ready: () => boolean;
  /** Hands all clients over to the other servers, a few at a time. */
  readonly leave: () => Promise<void>;
  readonly stop: () => void;
}

/** Interval for checking the store for other servers' writes. A server that only reads would not notice them. */
const POLL_MS = 2000;
/** After this long without the store, clients are disconnected so that they move to another server. */
const STORE_GRACE_MS = 500;
const HANDOVER_PAUSE_MS = 100;

/** `elsewhere`: rooms and classes with logs that only a newer server version can read. */
export function clusterReadiness(
  host: Host,
  sockets: Sockets,
  log: Log,
  { elsewhere, wireVersion, clock }: Pick<SocketsOptions, 'elsewhere' | 'wireVersion' | 'clock'>,
): ClusterReadiness {
  let leaving = false;
  let isUnreachable = false;
  let failingSince: number | null = null;
  const ready = (): boolean => !leaving && (failingSince === null || clock.now() - failingSince < STORE_GRACE_MS);

  /** The HTTP status that sends a client to another server. Null if the client is accepted. */
  const refusalOf = (url: string): 404 | 503 | null => {
    const query = new URL(url, 'http://here').searchParams;
    if (query.has('sid')) return null;
    if (!ready()) return 503;
    const isNewer = Number(query.get('version') ?? 0) > wireVersion;
    return isNewer || elsewhere.has(query.get('home') ?? '') ? 404 : null;
  };

  // After a refusal, the load balancer tries the next server. After a 503, it avoids this one for a while.
  sockets.engine.use((request: IncomingMessage, response: unknown, next: () => void) => {
    const status = refusalOf(request.url ?? '');
    if (status === null) next();
    else if (response instanceof ServerResponse) response.writeHead(status).end();
    else refuseUpgrade(request, status);
  });
  sockets.httpServer.on('upgrade', (request: IncomingMessage) => {
    if (request.url?.startsWith(`${sockets.path()}/`) !== true) refuseUpgrade(request, 404);
  });

  const stopPolling = every(clock, POLL_MS, () => {
    host.dropStale().then(
      () => (isUnreachable = false),
      (error: unknown) => {
        if (!isUnreachable) log.warn({ error }, 'the database is not responding');
        isUnreachable = true;
      },
    );
  });

  const stopWatching = every(clock, STORE_GRACE_MS / 4, () => {
    failingSince = host.stalled() || isUnreachable ? (failingSince ?? clock.now()) : null;
    if (!ready() && !leaving) for (const { conn } of sockets.sockets.sockets.values()) conn.close();
  });

  return {
    ready,
    leave: () => {
      leaving = true;
      return host.handOver(() => new Promise((resolve) => void clock.after(HANDOVER_PAUSE_MS, resolve)));
    },
    stop: () => {
      stopPolling();
      stopWatching();
    },
  };
}

/** Engine.IO would close the socket without a response. A load balancer would then consider the server dead. */
function refuseUpgrade({ socket }: IncomingMessage, status: number): void {
  socket.on('error', () => undefined);
  socket.write(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
  socket.destroySoon();
}
