/** Our server under load: its rooms are opened, joined and started with the requests that the page sends. */
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { BUILT_SERVER } from '../../build.ts';
import { between, numberAfter, SEATS, type Board, type BoardListener, type Contender } from './contender.ts';
import { SocketIoClient } from './socket-io-client.ts';

/** All letters arrive at once; players get no help. */
const SETTINGS: RoomSettings = {
  ...ROOM_DEFAULTS,
  level: 'exam',
  valley: { ...ROOM_DEFAULTS.valley, walk: [0, 0] },
};

/** Raised limits. The normal limits are far below the load on one board here. */
const LIMITS = {
  requestsPerSecond: 1e6,
  requestsAtOnce: 1e6,
  sockets: 1e5,
  handshakesPerAddress: 1e6,
  roomsPerAddress: 1e6,
  joinsPerRoom: 1e6,
  addressLogPerSecond: 1e9,
  heapShare: 1e6,
};

export const NAME = 'three-armies';

interface Credential {
  readonly code: string;
  readonly token: string;
}

/** `data` is the folder of its database. */
export function ours(data: string): Contender {
  return {
    name: NAME,
    command: [BUILT_SERVER],
    env: { DATA: data, LIMITS: JSON.stringify(LIMITS), LOG_LEVEL: 'warn' },
    board,
  };
}

async function connectTo(port: number, onPacket: (packet: string) => void): Promise<SocketIoClient> {
  return SocketIoClient.open(port, { version: WIRE_VERSION }, onPacket);
}

async function board(port: number, index: number, listener: BoardListener): Promise<Board> {
  const host = await connectTo(port, (packet) => {
    const letters = packet.split('"delivered"').length - 1;
    if (letters > 0) listener.watched(letters);
  });
  const { code, token } = (await request(host, 'open', { name: `host ${index}`, settings: SETTINGS })) as Credential;
  await enter(host, { code, token });
  const connect = async (_: string, seat: number): Promise<SocketIoClient> =>
    connectTo(port, (packet) => {
      receive(packet, seat, listener);
    });
  const players = await Promise.all(SEATS.map(connect));
  const credentials: Credential[] = [];
  for (const [i, player] of players.entries()) {
    const joined = (await request(player, 'join', { code, name: `player ${i}` })) as Credential;
    credentials.push({ code, token: joined.token });
    await enter(player, { code, token: joined.token });
    await arrange(player, { type: 'sit', seat: SEATS[i] }, `sit-${i}`);
  }
  await arrange(host, { type: 'start' }, 'start');
  // Everybody enters again, because the game has a log of its own.
  await Promise.all(credentials.map(async (credential, i) => players[i] && enter(players[i], credential)));
  await enter(host, { code, token });
  return {
    send: (from, _to, act) => {
      players[from]?.send(`["act",${act}]`);
    },
    close: () => {
      for (const client of [host, ...players]) client.close();
    },
  };
}

async function request(client: SocketIoClient, name: string, payload: object): Promise<object> {
  const answer = JSON.parse(await client.ask(name, payload)) as { readonly ok: boolean };
  if (!answer.ok) throw new Error(`${name} was refused: ${JSON.stringify(answer)}`);
  return answer;
}

async function arrange(client: SocketIoClient, command: object, id: string): Promise<void> {
  await request(client, 'arrange', { id: `arrange-${id}`, command });
}

async function enter(client: SocketIoClient, credential: Credential): Promise<void> {
  await request(client, 'enter', { ...credential, session: null, have: 0 });
}

/** Handles a player's packet: an acknowledgement or new log events. Other packets say nothing about letters. */
function receive(packet: string, seat: number, listener: BoardListener): void {
  if (packet.startsWith('3')) {
    if (!packet.startsWith('[{"ok":true', packet.indexOf('['))) throw new Error(`A letter was refused: ${packet}`);
    listener.acknowledged();
  } else if (!packet.startsWith('2["log"')) return;
  const arrival = '"type":"delivered","letter":{"id":"';
  for (let at = packet.indexOf(arrival); at >= 0; at = packet.indexOf(arrival, at + arrival.length)) {
    listener.arrived(seat, numberAfter(packet, '"n":', at), between(packet, arrival, '"', at));
  }
}
