/** Socket.IO as the server sets it up, with nothing behind it: for tests of what reaches into it. */
import { createServer } from 'node:http';
import type { AddressInfo, Socket as TcpSocket } from 'node:net';
import { Server } from 'socket.io';
import { BatchingServer } from '#server/socket/batching-websocket.ts';
import { parser } from '#server/socket/packet-encoder.ts';
import type { Socket } from '#server/socket/subscriber.ts';

export interface SocketIo {
  readonly origin: string;
  /** The server's end of whoever connects next. */
  readonly connected: () => Promise<Socket>;
  /** Under the WebSocket that was opened last. */
  readonly tcp: () => TcpSocket | null;
  readonly close: () => Promise<void>;
}

export async function startSocketIo(): Promise<SocketIo> {
  const http = createServer();
  const io = new Server(http, { parser, wsEngine: BatchingServer });
  let tcp: TcpSocket | null = null;
  http.on('upgrade', (_request, socket) => {
    tcp = socket as TcpSocket;
  });
  await new Promise<void>((resolve) => http.listen(0, '127.0.0.1', resolve));
  return {
    origin: `http://127.0.0.1:${(http.address() as AddressInfo).port}`,
    connected: () => new Promise((resolve) => io.once('connection', resolve)),
    tcp: () => tcp,
    close: () => io.close(),
  };
}
