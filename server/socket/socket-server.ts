import type { IncomingMessage, Server as HttpServer } from 'node:http';
import { Server } from 'socket.io';
import { every, type Clock } from '#shared/host/base/clock.ts';
import { OLDEST_WIRE_VERSION, PING_MS, type ClientToServer, type ServerToClient } from '#shared/wire/wire.ts';
import { isSameOrigin } from '../limits/same-origin.ts';
import { peerOf } from '../system/client-address.ts';
import { parser } from './packet-encoder.ts';
import { ConnectionsByAddress, type EngineIoConnection } from './connections-per-address.ts';
import { Caller, type CallerDeps } from './caller.ts';

export interface SocketsOptions extends CallerDeps {
  /** Further origins that pages may come from, where a proxy changes the host: "https://play.example.org". */
  readonly origins: readonly string[];
  /** True if other servers use the same store. */
  readonly shared: boolean;
  readonly wireVersion: number;
}

interface EngineConnection extends EngineIoConnection {
  readonly readyState: string;
  readonly transport: {
    readonly writable: boolean;
    readonly send: (packets: readonly { readonly type: 'noop' }[]) => void;
  };
  readonly remoteAddress: string | undefined;
  readonly request: IncomingMessage;
}

/** Each socket gets a heartbeat at this interval, so that a load balancer detects a dead server sooner than by ping. */
const HEARTBEAT_MS = 700;
/** Engine.IO's default limit for the upgrade to a WebSocket. */
const UPGRADE_MS = 10_000;

export type Sockets = Server<ClientToServer, ServerToClient>;

export function createSockets(httpServer: HttpServer, options: SocketsOptions): Sockets {
  const { limits, origins, clientOf, rateLimits } = options;
  const connections = new ConnectionsByAddress(limits.socketsPerAddress);
  const sockets: Sockets = new Server(httpServer, {
    serveClient: false,
    parser,
    // A connection can die silently. Both sides notice within the sum of these two times, which the browser is told.
    pingInterval: PING_MS,
    pingTimeout: limits.pongMs,
    // A client whose upgrade is ended halfway sends nothing more until its ping times out, so don't end one before that.
    upgradeTimeout: Math.max(UPGRADE_MS, PING_MS + limits.pongMs),
    maxHttpBufferSize: limits.messageBytes,
    // With `cors` set a foreign origin would still connect by WebSocket: only this refuses it on both transports.
    allowRequest: (request, decide) => {
      const isOurs = isSameOrigin(request, origins);
      const isCrowded = sockets.engine.clientsCount >= limits.sockets;
      const full = isOurs && !connections.makeRoom(clientOf(peerOf(request)), isCrowded);
      decide(full ? 'full' : null, isOurs && !full);
    },
  });
  sockets.use((socket, next) => {
    const version: unknown = socket.handshake.auth['version'];
    const isSupported = typeof version === 'number' && version >= OLDEST_WIRE_VERSION && version <= options.wireVersion;
    next(isSupported ? undefined : new Error('old-version'));
  });
  // Each connection brings an allowance of its own, so reconnecting again and again is a flood too.
  sockets.use((socket, next) => {
    const address = clientOf(socket.handshake);
    void rateLimits.handshake(address).then((wait) => {
      const cancel = rateLimits.scheduler.addOne(address, wait === 0 ? 'normal' : 'background', next);
      if (wait > 0) socket.conn.once('close', cancel);
    });
  });
  sockets.engine.on('connection', (connection: EngineConnection) => {
    const { remoteAddress, request } = connection;
    connections.add(clientOf({ address: remoteAddress, headers: request.headers }), connection);
    // The request stays in memory as long as the connection. Its headers are parsed by now.
    request.rawHeaders.length = 0;
    if (options.shared) startHeartbeat(connection, options.clock);
  });
  sockets.on('connection', (socket) => {
    // Socket.IO keeps a room of its own for each socket. Nothing is sent to it.
    void socket.leave(socket.id);
    // A client that reconnects names its dead connection, often before the server notices. Only that client knows the id.
    const replaced: unknown = socket.handshake.auth['replaces'];
    if (typeof replaced === 'string') sockets.sockets.sockets.get(replaced)?.disconnect(true);
    const caller = new Caller(socket, options);
    connections.attach(caller.throttle.address, socket.conn, caller);
  });
  return sockets;
}

function startHeartbeat(connection: EngineConnection, clock: Clock): void {
  const stop = every(clock, HEARTBEAT_MS, () => {
    const { transport, readyState } = connection;
    // A closing connection gets no heartbeat. The load balancer then ends it, even if the client misses the close.
    if (readyState === 'open' && transport.writable) transport.send([{ type: 'noop' }]);
  });
  connection.on('close', stop);
}
