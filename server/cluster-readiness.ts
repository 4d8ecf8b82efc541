/**
 * What a server does whose games others may have as well. No server knows of the others: the log decides between them, and the
 * balancer in front says who goes where.
 */
import { ServerResponse, STATUS_CODES, type IncomingMessage } from 'node:http';
import type { Log } from '../shared/host/base/deps.ts';
import type { Host } from '../shared/host/host.ts';
import type { Sockets, SocketsOptions } from './socket/socket-server.ts';

export interface ClusterReadiness {
  /** Whoever comes may stay here. */
  readonly ready: () => boolean;
  /** Everybody goes to the other servers, a few at a time. */
  readonly leave: () => Promise<void>;
  readonly stop: () => void;
}

/** Who only reads never finds out that others have written: so often somebody looks. */
const LOOK_MS = 2000;
/** After so long without the store, whoever is here is better off elsewhere. */
const PATIENCE_MS = 500;
const BETWEEN_MS = 100;

/** `elsewhere`: homes of which only a newer server can read everything. */
export function clusterReadiness(
  host: Host,
  sockets: Sockets,
  log: Log,
  { elsewhere, wireVersion }: Pick<SocketsOptions, 'elsewhere' | 'wireVersion'>,
): ClusterReadiness {
  let leaving = false;
  /** The store did not answer when it was asked last. */
  let silent = false;
  let troubledSince: number | null = null;
  const ready = (): boolean => !leaving && (troubledSince === null || performance.now() - troubledSince < PATIENCE_MS);

  /** The status for whoever is to be served by another one; null: they may come in. */
  const refusalOf = (url: string): 404 | 503 | null => {
    const said = new URL(url, 'http://here').searchParams;
    if (said.has('sid')) return null;
    if (!ready()) return 503;
    const isNewer = Number(said.get('version') ?? 0) > wireVersion;
    return isNewer || elsewhere.has(said.get('home') ?? '') ? 404 : null;
  };

  // A balancer that hears this asks the next server. After a 503 it leaves this one alone for a while.
  sockets.engine.use((request: IncomingMessage, response: unknown, next: () => void) => {
    const status = refusalOf(request.url ?? '');
    if (status === null) next();
    else if (response instanceof ServerResponse) response.writeHead(status).end();
    else refuseUpgrade(request, status);
  });
  sockets.httpServer.on('upgrade', (request: IncomingMessage) => {
    if (request.url?.startsWith(`${sockets.path()}/`) !== true) refuseUpgrade(request, 404);
  });

  const looking = setInterval(() => {
    host.dropBehind().then(
      () => (silent = false),
      (error: unknown) => {
        if (!silent) log.warn({ error }, 'the database does not answer');
        silent = true;
      },
    );
  }, LOOK_MS);
  looking.unref();

  const watching = setInterval(() => {
    troubledSince = host.stalled() || silent ? (troubledSince ?? performance.now()) : null;
    if (!ready() && !leaving) for (const { conn } of sockets.sockets.sockets.values()) conn.close();
  }, PATIENCE_MS / 4);
  watching.unref();

  return {
    ready,
    leave: () => {
      leaving = true;
      return host.handOver(
        () =>
          new Promise((resolve) => {
            setTimeout(resolve, BETWEEN_MS);
          }),
      );
    },
    stop: () => {
      clearInterval(looking);
      clearInterval(watching);
    },
  };
}

/** Engine.IO would hang up without a word. A balancer takes that for a dead server. */
function refuseUpgrade({ socket }: IncomingMessage, status: number): void {
  socket.on('error', () => undefined);
  socket.write(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
  socket.destroySoon();
}
