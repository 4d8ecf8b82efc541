/** A WebSocket that sends in one write whatever it is given in one turn: a stock client reads it as it was sent. */
import { createServer, type Server } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, it, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { BatchingServer } from '#server/socket/batching-websocket.ts';
import { RawSocket } from '../../support/raw-socket.ts';
import { startSocketIo } from '../../support/socket-io.ts';

let http: Server;
let ours: WebSocket;
let client: WebSocket;
let tcp: Socket;
const heard: string[] = [];

beforeEach(async () => {
  heard.length = 0;
  http = createServer();
  const server = new BatchingServer({ noServer: true });
  const opened = new Promise<void>((resolve) => {
    http.on('upgrade', (request, socket, head) => {
      server.handleUpgrade(request, socket, head, (webSocket) => {
        ours = webSocket;
        tcp = socket as Socket;
        resolve();
      });
    });
  });
  await new Promise<void>((resolve) => http.listen(0, '127.0.0.1', resolve));
  client = new WebSocket(`ws://127.0.0.1:${(http.address() as AddressInfo).port}`);
  client.on('message', (data: Buffer) => heard.push(data.toString()));
  await Promise.all([opened, new Promise((resolve) => client.once('open', resolve))]);
  // A version of ws that keeps its TCP socket elsewhere fails here, and does not leave every test waiting.
  expect((ours as unknown as { readonly _socket?: Socket })._socket === tcp).toBe(true);
});

afterEach(() => {
  client.terminate();
  http.close();
});

async function heardAll(count: number): Promise<readonly string[]> {
  while (heard.length < count) await new Promise((resolve) => client.once('message', resolve));
  return heard;
}

test.each([
  ['?compress=1', '42', true],
  ['?compress=1', '43', false],
  ['?compress=1', '437[{"ok":true,"room":{', true],
  ['?compress=1', '437[{"ok":true,"gradebook":{', true],
  ['?compress=1', '437[{"ok":true,"links":[', false],
  ['', '42', false],
])('with the query "%s", messages that begin with %s are compressed: %s', async (query, type, isCompressed) => {
  const other = new WebSocket(`${client.url}${query}`);
  const texts: string[] = [];
  other.on('message', (data: Buffer) => texts.push(data.toString()));
  await new Promise((resolve) => other.once('open', resolve));
  const sent = [`${type}${'paxos'.repeat(1000)}`, '2', `${type}许诺`];
  for (const text of sent) ours.send(text);
  await expect.poll(() => texts).toEqual(sent);
  expect(tcp.bytesWritten < 1000).toBe(isCompressed);
  other.terminate();
});

describe('A batching WebSocket', () => {
  it.each([0, 1, 125, 126, 127, 255, 256, 65_535, 65_536, 200_000])('sends %i characters whole', async (length) => {
    const text = 'paxos'.repeat(length).slice(0, length);
    ours.send(text);
    expect(await heardAll(1)).toEqual([text]);
  });

  it('keeps non-ASCII and binary messages in order', async () => {
    const sent = ['a', '许诺', 'b', 'ÿ', 'c', '\u{1F409}'];
    for (const text of sent) ours.send(text);
    ours.send(Buffer.from('bytes'));
    ours.send('d');
    expect(await heardAll(8)).toEqual([...sent, 'bytes', 'd']);
  });

  it('writes all frames of one event-loop turn at once', async () => {
    const before = tcp.bytesWritten;
    const writes: number[] = [];
    const write = tcp.write.bind(tcp);
    tcp.write = (chunk: string, ...rest: []) => {
      writes.push(chunk.length);
      return write(chunk, ...rest);
    };
    for (let i = 0; i < 10; i += 1) ours.send(`frame ${i}`);
    expect(tcp.bytesWritten).toBe(before);
    await heardAll(10);
    expect(writes).toEqual([10 * (2 + 'frame 0'.length)]);
  });

  it('calls send callbacks at the end of the turn, and puts what they send in the same write', async () => {
    const told: string[] = [];
    const write = vi.spyOn(tcp, 'write');
    ours.send('one', () => {
      told.push('one');
      ours.send('three', () => told.push('three'));
    });
    ours.send('two', { compress: false }, () => told.push('two'));
    expect(told).toEqual([]);
    expect(await heardAll(3)).toEqual(['one', 'two', 'three']);
    expect(told).toEqual(['one', 'two', 'three']);
    expect(write).toHaveBeenCalledOnce();
  });

  it('calls a send callback even if the socket has closed meanwhile', async () => {
    const told = new Promise<void>((resolve) => {
      ours.send('one', () => {
        resolve();
      });
    });
    ours.terminate();
    await told;
  });

  it('counts the bytes that a paused client has not read in bufferedAmount', async () => {
    client.pause();
    const text = 'x'.repeat(64 * 1024);
    for (let i = 0; i < 200; i += 1) ours.send(text);
    await new Promise((resolve) => setImmediate(resolve));
    expect(ours.bufferedAmount).toBeGreaterThan(1024 * 1024);
  });

  it('sends queued frames before it closes', async () => {
    const closed = new Promise((resolve) => client.once('close', resolve));
    ours.send('last words');
    ours.close();
    await closed;
    expect(heard).toEqual(['last words']);
  });

  it('ignores a send after it has closed', async () => {
    ours.terminate();
    ours.send('nobody hears this');
    await new Promise((resolve) => setImmediate(resolve));
    expect(heard).toEqual([]);
  });
});

test('Socket.IO, too, writes once for all that it sends in a turn', async () => {
  const io = await startSocketIo();
  const connected = io.connected();
  const reader = await RawSocket.connect(io.origin);
  const socket = await connected;
  const under = io.tcp();
  const write = under && vi.spyOn(under, 'write');
  for (let i = 0; i < 10; i += 1) socket.emit('out', 'moved', `${i}`);
  await reader.until(() => reader.frames.filter((frame) => frame.startsWith('42["out"')).length === 10, 'all of them');
  expect(write).toHaveBeenCalledOnce();
  reader.close();
  await io.close();
});
