/** A dashboard's compressed connection, with `ws` as the client. Turns of the event loop stand for a busy server's time. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { BatchingServer } from '#server/socket/batching-websocket.ts';

const LONGEST = 100_000;

async function connect(offer = {}) {
  const http = createServer();
  const server = new BatchingServer({ server: http, maxPayload: LONGEST });
  await once(http.listen(0, '127.0.0.1'), 'listening');
  const client = new WebSocket(`ws://127.0.0.1:${http.address().port}?compress=1`, {
    perMessageDeflate: { threshold: 0, ...offer },
  });
  let turn = 0;
  let next = null;
  (function count() {
    turn += 1;
    next = setImmediate(count);
  })();
  onTestFinished(() => {
    clearImmediate(next);
    client.terminate();
    http.close();
  });
  const [[ours, { socket: tcp }]] = await Promise.all([once(server, 'connection'), once(client, 'open')]);
  const heardBy = (socket) => {
    const heard = [];
    socket.on('message', (data) => heard.push({ text: data.toString(), turn }));
    socket.on('error', () => undefined);
    return async (count) => {
      while (heard.length < count) await once(socket, 'message');
      return heard;
    };
  };
  /** The server finds all these messages waiting, as it does after a long turn. */
  async function sendAtOnce(texts) {
    ours.pause();
    await Promise.all(texts.map((text) => new Promise((resolve) => client.send(text, resolve))));
    ours.resume();
  }
  return { client, ours, tcp, sendAtOnce, atClient: heardBy(client), atServer: heardBy(ours) };
}

const textsOf = (heard) => heard.map(({ text }) => text);
const turnsOf = (heard) => new Set(heard.map(({ turn }) => turn)).size;
const noise = (seed, length) =>
  createHash('shake256', { outputLength: length / 2 })
    .update(seed)
    .digest('hex');

/** Each frame comes again at distances that only some windows reach, and some aren't ASCII or aren't compressed. */
const CONVERSATION = [100, 400, 3000, 6000, 20_000, 90_000].flatMap((length) => {
  const frame = `42["${noise(`${length}`, length)}"]`;
  return [frame, '2', frame, '42["许诺"]', '431[{"ok":true,"name":"许诺"}]', frame];
});

test.each([
  ["Chromium's offer", {}],
  ["Firefox's offer, which has no parameters", { clientMaxWindowBits: false }],
  ['server_no_context_takeover', { serverNoContextTakeover: true }],
  ['client_no_context_takeover', { clientNoContextTakeover: true }],
  ...[8, 9, 12, 15].map((bits) => [`server_max_window_bits=${bits}`, { serverMaxWindowBits: bits }]),
  ['client_max_window_bits=9', { clientMaxWindowBits: 9 }],
])('compressed messages arrive intact in both directions when the client negotiates with %s', async (_, offer) => {
  const { client, ours, tcp, atClient, atServer } = await connect(offer);
  for (const text of CONVERSATION) for (const end of [ours, client]) end.send(text);
  expect(textsOf(await atClient(CONVERSATION.length))).toEqual(CONVERSATION);
  expect(textsOf(await atServer(CONVERSATION.length))).toEqual(CONVERSATION);
  expect(tcp.bytesWritten).toBeLessThan(0.7 * CONVERSATION.join('').length);
});

test('a frame that repeats an earlier one takes only a few bytes', async () => {
  const { ours, tcp, atClient } = await connect();
  const frame = `42["${noise('frame', 2000)}"]`;
  ours.send(frame);
  await atClient(1);
  const before = tcp.bytesWritten;
  ours.send(frame);
  await atClient(2);
  expect(tcp.bytesWritten - before).toBeLessThan(50);
});

test('a ping queued behind 200 frames is written in the same event loop turn', async () => {
  const { ours, tcp, atClient } = await connect();
  for (let i = 0; i < 200; i += 1) ours.send(`42["log",${i}]`);
  ours.send('2');
  await new Promise((resolve) => process.nextTick(resolve));
  const written = tcp.bytesWritten;
  expect((await atClient(201)).at(-1).text).toBe('2');
  expect(tcp.bytesWritten).toBe(written);
});

test('a pong queued behind the requests to enter a full class’s rooms is read within two event loop turns', async () => {
  const { sendAtOnce, atServer } = await connect();
  await sendAtOnce([...Array.from({ length: 67 }, (_, i) => `42${i}["enter",{"code":"${i}"}]`), '3']);
  expect(turnsOf(await atServer(68))).toBeLessThanOrEqual(2);
});

test.each([
  ['long', Array(8).fill('x'.repeat(LONGEST))],
  ['short', Array(500).fill('3')],
])('a flood of %s messages lets other work run in between', async (_, texts) => {
  const { sendAtOnce, atServer } = await connect();
  await sendAtOnce(texts);
  expect(turnsOf(await atServer(texts.length))).toBeGreaterThanOrEqual(4);
});

test('a message may come in fragments, with a ping between them', async () => {
  const { client, atServer } = await connect();
  client.send('42["a roster', { fin: false });
  client.ping();
  client.send(' in parts"]');
  client.send('42["a roster in parts"]');
  expect(textsOf(await atServer(2))).toEqual(Array(2).fill('42["a roster in parts"]'));
});

test('a message that inflates beyond the limit closes the connection', async () => {
  const { client } = await connect();
  client.send('x'.repeat(LONGEST + 1));
  expect((await once(client, 'close'))[0]).toBe(1009);
});

test('a message that does not inflate closes the connection', async () => {
  const { client } = await connect();
  client._socket.write(Buffer.from([0xc1, 0x82, 0, 0, 0, 0, 0xff, 0xff]));
  expect((await once(client, 'close'))[0]).toBe(1007);
});
