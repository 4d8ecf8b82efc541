/** The load generator's connections to the bare relays of relay.ts. */
import { between, WATCHER, type Board, type BoardListener, type Contender } from './contender.ts';
import { SocketIoClient } from './socket-io-client.ts';
import { WebSocketClient } from './websocket.ts';

const SEATS_AND_WATCHER = Array.from({ length: WATCHER + 1 }, (_, seat) => seat);

export const wsRelay: Contender = {
  name: 'ws relay',
  command: ['tools/bench/support/relay.ts', 'ws'],
  env: {},
  board: async (port, index, listener): Promise<Board> => {
    const sockets = SEATS_AND_WATCHER.map(
      (seat) =>
        new WebSocketClient(port, `/${index}/${seat}`, (text) => {
          if (text.startsWith('{')) arrive(text, seat, listener);
          else listener.acknowledged();
        }),
    );
    await Promise.all(sockets.map(({ opened }) => opened));
    let acks = 0;
    return {
      send: (from, to, act) => {
        sockets[from]?.send(`{"ack":${(acks += 1)},"to":${to},"letter":${act}}`);
      },
      close: () => {
        for (const socket of sockets) socket.close();
      },
    };
  },
};

export const socketIoRelay: Contender = {
  name: 'Socket.IO relay',
  command: ['tools/bench/support/relay.ts', 'socket.io'],
  env: {},
  board: async (port, index, listener): Promise<Board> => {
    const connect = async (seat: number): Promise<SocketIoClient> =>
      SocketIoClient.open(port, { board: String(index), seat }, (packet) => {
        if (packet.startsWith('3')) listener.acknowledged();
        else arrive(packet, seat, listener);
      });
    const clients = await Promise.all(SEATS_AND_WATCHER.map(connect));
    return {
      send: (from, to, act) => {
        clients[from]?.send(`["act",${to},${act}]`);
      },
      close: () => {
        for (const client of clients) client.close();
      },
    };
  },
};

export const DURABLE = 'durable relay';

/** `data` is the folder of its database. */
export function durableRelay(data: string): Contender {
  return { ...socketIoRelay, name: DURABLE, command: ['tools/bench/support/relay.ts', 'durable', data] };
}

/** The id of a command ends with the number of its letter, or of the letter that it answers. */
function arrive(text: string, seat: number, listener: BoardListener): void {
  const id = between(text, '"id":"', '"');
  if (seat === WATCHER) listener.watched(1);
  else listener.arrived(seat, Number(id.slice(1)), id);
}
