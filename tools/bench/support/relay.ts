/**
 * The same letters on a bare relay, for tools/bench/room.ts: `relay.ts ws`, `relay.ts socket.io` or `relay.ts durable FOLDER`.
 * The sender gets an acknowledgement; the addressee and the watcher get the letter. Nothing is checked or judged, and
 * only the durable relay stores the letters.
 */
import { mkdirSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { Server, type ServerOptions, type Socket } from 'socket.io';
import { WebSocketServer, type WebSocket } from 'ws';
import { parser } from '#server/socket/packet-encoder.ts';
import { WATCHER } from './contender.ts';
import { connect, transaction } from '#server/store/sqlite.ts';

const server = createServer();

/** Seats of one board, by its name. */
function boards<T>(): (board: string) => T[] {
  const all = new Map<string, T[]>();
  return (board) => all.getOrInsert(board, []);
}

/** Clients connect to /BOARD/SEAT. */
function relayOnWs(): void {
  const socketsOf = boards<WebSocket>();
  new WebSocketServer({ server, perMessageDeflate: false }).on('connection', (socket, { url = '' }) => {
    const [, board = '', seat = ''] = url.split('/');
    const sockets = socketsOf(board);
    sockets[Number(seat)] = socket;
    socket.on('message', (data: Buffer) => {
      const frame = JSON.parse(data.toString()) as {
        readonly ack: number;
        readonly to: number;
        readonly letter: unknown;
      };
      const text = JSON.stringify(frame.letter);
      socket.send(String(frame.ack));
      sockets[frame.to]?.send(text);
      sockets[WATCHER]?.send(text);
    });
  });
}

/** Calls `deliver` when the letter may be acknowledged and passed on. */
type Gate = (board: string, letter: unknown, deliver: () => void) => void;

function relayOnSocketIo(options: Partial<ServerOptions>, gate: Gate): void {
  const socketsOf = boards<Socket>();
  new Server(server, { serveClient: false, transports: ['websocket'], ...options }).on('connection', (socket) => {
    const { board, seat } = socket.handshake.auth as { readonly board: string; readonly seat: number };
    const sockets = socketsOf(board);
    sockets[seat] = socket;
    socket.on('act', (to: number, letter: unknown, acknowledge: (answer: object) => void) => {
      gate(board, letter, () => {
        acknowledge({ ok: true });
        sockets[to]?.emit('letter', letter);
        sockets[WATCHER]?.emit('letter', letter);
      });
    });
  });
}

/** Flushes the letters of each turn of the event loop in one transaction, as durably as the server does. */
function groupCommitIn(folder: string): Gate {
  mkdirSync(folder, { recursive: true });
  const db = connect(path.join(folder, 'letters.sqlite'));
  db.exec('PRAGMA journal_mode = WAL');
  db.exec('PRAGMA synchronous = FULL');
  db.exec('CREATE TABLE letters (id INTEGER PRIMARY KEY, board TEXT NOT NULL, letter TEXT NOT NULL)');
  const insert = db.prepare('INSERT INTO letters (board, letter) VALUES (?, ?)');
  const waiting: Parameters<Gate>[] = [];
  const store = transaction(db, () => {
    for (const [board, letter] of waiting) insert.run(board, JSON.stringify(letter));
  });
  function commit(): void {
    store();
    for (const [, , deliver] of waiting.splice(0)) deliver();
  }
  return (...one) => {
    if (waiting.push(one) === 1) setImmediate(commit);
  };
}

const [kind, folder = ''] = process.argv.slice(2);
if (kind === 'ws') relayOnWs();
else if (kind === 'durable') relayOnSocketIo({ parser }, groupCommitIn(folder));
else relayOnSocketIo({}, (_board, _letter, deliver) => deliver());
server.listen(0, '127.0.0.1', () => {
  console.log(`http://127.0.0.1:${(server.address() as { port: number }).port}`);
});
