import { request } from 'node:http';
import { afterEach, describe, expect, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { RawSocket } from '../../support/raw-socket.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';

let server: LiveServer;
afterEach(async () => {
  await server.close();
});

const { requestsPerSecond, requestsAtOnce, hastyRequests } = LIMITS;
/** Well formed, from somebody who is in no room. */
const ACT = '{"id":"flooding","command":{"type":"end"}}';
const TEN_MEGABYTES = 10 * 1024 * 1024;

describe('a flood of requests', () => {
  test('is throttled and then cut off, while other players’ moves all succeed', async () => {
    const clock = fakeClock();
    server = await startServer({ clock, limits: { requestsPerSecond, requestsAtOnce } });
    const { at, close } = await seatTable(server);
    const flooder = await RawSocket.connect(server.origin);
    const ids = Array.from({ length: 1000 }, () => flooder.ask('act', ACT));
    for (let n = 1; n <= 30; n += 1) await at('P1').do({ type: 'prepare', to: ['A2'], n });
    await flooder.until(() => flooder.closed, 'the cut');
    const answers = ids.flatMap((id) => flooder.answersTo(id));
    const hasty = answers.filter(({ code }) => code === 'too-fast');
    expect(answers.length - hasty.length).toBe(requestsAtOnce);
    expect(hasty).toHaveLength(hastyRequests);
    expect(hasty[0]).toEqual({ ok: false, code: 'too-fast', params: { seconds: 1 } });
    close();
  });

  test('is cut off even if it has no callbacks', async () => {
    server = await startServer({ clock: fakeClock(), limits: { requestsPerSecond, requestsAtOnce } });
    const flooder = await RawSocket.connect(server.origin);
    for (let i = 0; i < 1000; i += 1) flooder.send(`42["act",${ACT}]`);
    await flooder.until(() => flooder.closed, 'the cut');
    expect(flooder.events('refused')).toHaveLength(requestsAtOnce + hastyRequests);
  });

  test('may continue after a wait, and a merely quick client is never cut off', async () => {
    const clock = fakeClock();
    server = await startServer({ clock, limits: { requestsPerSecond: 10, requestsAtOnce: 10, hastyRequests: 5 } });
    const quick = await RawSocket.connect(server.origin);
    for (let second = 0; second < 5; second += 1) {
      const codes: (string | undefined)[] = [];
      for (let i = 0; i < 14; i += 1) codes.push((await quick.request('act', ACT)).code);
      expect(codes).toEqual([...Array<string>(10).fill('not-entered'), ...Array<string>(4).fill('too-fast')]);
      clock.advance(1000);
    }
    quick.close();
  });
});

test('one address gets only its share of sockets, and players in a room keep theirs', async () => {
  server = await startServer({ limits: { socketsPerAddress: 3 } });
  const from = (address: string) => ({ headers: { 'x-forwarded-for': address } });
  const player = await new LivePlayer(server.origin, 'Ann', from('203.0.113.1')).open();
  const idle = [await RawSocket.connect(server.origin, from('203.0.113.1'))];
  for (let i = 0; i < 5; i += 1) idle.push(await RawSocket.connect(server.origin, from('203.0.113.1')));
  await idle[3]?.until(() => idle.slice(0, 4).every(({ closed }) => closed), 'room for others');
  expect(idle.map(({ closed }) => closed)).toEqual([true, true, true, true, false, false]);
  expect(player.socket.connected).toBe(true);
  const others = [await new LivePlayer(server.origin, 'Bea', from('203.0.113.1')).open()];
  others.push(await new LivePlayer(server.origin, 'Cy', from('203.0.113.1')).open());
  // All three are in rooms now.
  const late = new RawSocket(server.origin, from('203.0.113.1'));
  await late.until(() => late.closed, 'the refusal');
  const elsewhere = await RawSocket.connect(server.origin, from('203.0.113.2'));
  for (const one of [player, ...others, elsewhere]) one.close();
});

test('when idle sockets fill the server, a newcomer gets in and the address with the most sockets loses one', async () => {
  server = await startServer({ limits: { sockets: 3 } });
  const from = (last: number) => ({ headers: { 'x-forwarded-for': `203.0.113.${last}` } });
  const idle: RawSocket[] = [];
  for (const last of [1, 2, 2]) idle.push(await RawSocket.connect(server.origin, from(last)));
  const late = await RawSocket.connect(server.origin, from(3));
  await idle[1]?.until(() => idle.some(({ closed }) => closed), 'room for another');
  expect([...idle, late].map(({ closed }) => closed)).toEqual([false, true, false, false]);
  for (const one of [...idle, late]) one.close();
});

describe('the message size limit', () => {
  test('a 10 MB message over a WebSocket closes only that socket', async () => {
    server = await startServer();
    const { host, at, close } = await seatTable(server);
    const heard = at('A2').received.length;
    const large = await RawSocket.connect(server.origin);
    large.ask('act', JSON.stringify('x'.repeat(TEN_MEGABYTES)));
    await large.until(() => large.closed, 'the cut');
    await at('P1').do({ type: 'prepare', to: ['A2'], n: 1 });
    await at('A2').letter('prepare', 'P1', 1);
    expect(at('A2').received.length).toBe(heard + 1);
    expect(host.socket.connected).toBe(true);
    close();
  });

  test('a message at the limit is read, and one a byte longer closes its socket', async () => {
    server = await startServer();
    const frame = (size: number) => `421["act","${'x'.repeat(size - '421["act",""]'.length)}"]`;
    const small = await RawSocket.connect(server.origin);
    small.send(frame(LIMITS.messageBytes));
    await small.until(() => small.answersTo(1).length === 1, 'a refusal');
    expect(small.answersTo(1)[0]).toMatchObject({ ok: false, code: 'bad-request' });
    const large = await RawSocket.connect(server.origin);
    large.send(frame(LIMITS.messageBytes + 1));
    await large.until(() => large.closed, 'the cut');
    expect(small.closed).toBe(false);
    small.close();
  });

  test('a 10 MB message over polling is refused, and the server keeps running', async () => {
    server = await startServer();
    const { at, close } = await seatTable(server);
    const url = `${server.origin}/socket.io/?EIO=4&transport=polling`;
    const hello = await (await fetch(url)).text();
    const { sid } = JSON.parse(hello.slice(1)) as { sid: string };
    const status = await new Promise<number | string>((resolve) => {
      const asked = request(`${url}&sid=${sid}`, { method: 'POST', agent: false }, (response) => {
        response.resume();
        resolve(response.statusCode ?? 0);
      });
      // The server may hang up before it has read all of it.
      asked.on('error', (error) => {
        resolve(error.message);
      });
      asked.end(Buffer.alloc(TEN_MEGABYTES, 'x'));
    });
    expect(status).not.toBe(200);
    await at('P1').do({ type: 'prepare', to: ['A2'], n: 1 });
    close();
  });
});

test('only a few large uploads are read at once, and small ones from the same address still are', async () => {
  server = await startServer();
  const send = async (text: string): Promise<string> => {
    const body = JSON.stringify({ name: 'Ann', seat: null, token: 'x'.repeat(32), text });
    const headers = { 'Content-Type': 'application/json', 'X-Forwarded-For': text.slice(0, 11) };
    const response = await fetch(`${server.origin}/forks`, { method: 'POST', headers, body });
    return ((await response.json()) as { readonly code: string }).code;
  };
  const large = `203.0.113.1${' '.repeat(LIMITS.forkBytes - 1000)}`;
  const codes = await Promise.all(Array.from({ length: 8 }, () => send(large)));
  expect(codes.filter((code) => code === 'not-a-record')).toHaveLength(4);
  expect(codes.filter((code) => code === 'too-many')).toHaveLength(4);
  expect(await send('203.0.113.1')).toBe('not-a-record');
});
