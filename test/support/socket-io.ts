/** Socket.IO as the server sets it up, with nothing behind it: for tests of what reaches into it. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Server } from 'socket.io';
import { parser } from '#server/socket/packet-encoder.ts';
import type { Socket } from '#server/socket/outlet.ts';

export interface SocketIo {
  readonly origin: string;
  /** The server's end of whoever connects next. */
  readonly connected: () => Promise<Socket>;
  readonly close: () => Promise<void>;
}

export async function startSocketIo(): Promise<SocketIo> {
  const http = createServer();
  const io = new Server(http, { parser });
  await new Promise<void>((resolve) => http.listen(0, '127.0.0.1', resolve));
  return {
    origin: `http://127.0.0.1:${(http.address() as AddressInfo).port}`,
    connected: () => new Promise((resolve) => io.once('connection', resolve)),
    close: () => io.close(),
  };
}
