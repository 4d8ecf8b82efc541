import { afterEach, describe, expect, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { networkOf } from '#server/system/client-address.ts';
import { newToken } from '#server/system/random-ids.ts';
import { PIN } from '../../support/by-name.ts';
import { eventually } from '../../support/eventually.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { instructorAt, LiveStudent } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { RawSocket, type RawAnswer } from '../../support/raw-socket.ts';
import { secondTab } from '../../support/live-return.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';

let server: LiveServer;
const open: LivePlayer[] = [];
afterEach(async () => {
  for (const player of open.splice(0)) player.close();
  await server.close();
});

/** A socket that sits nowhere; its letters are not those of the room's alphabet. */
function stranger(): LivePlayer {
  const player = new LivePlayer(server.origin, `stranger ${open.length}`);
  open.push(player);
  return player;
}

const wrongCode = (i: number) => ({ code: `ZZZZ${String(i).padStart(2, '0')}` });
const wrongToken = (code: string, i: number) => ({
  code,
  token: String(i).padStart(32, 'x'),
  session: null,
  have: 0,
});

/** All of 127.0.0.0/8 is this machine: another of its addresses is another address to the server. */
async function fromElsewhere({ origin }: LiveServer, code: string): Promise<RawAnswer> {
  const socket = await RawSocket.connect(origin, { localAddress: '127.0.0.2' });
  const answer = await socket.request('look', JSON.stringify({ code }));
  socket.close();
  return answer;
}
const elsewhere = process.platform === 'linux';

describe('guessing room codes, class codes and tokens', () => {
  test('after many wrong codes from one shared address, a right code from that address still works at once', async () => {
    server = await startServer();
    const teacher = instructorAt(server);
    const code = await teacher.openClass(undefined, 'correct horse');
    const { host, at, close } = await seatTable(server);
    const guessers = Array.from({ length: LIMITS.missesPerAddress / LIMITS.missesPerSocket }, stranger);
    await Promise.all(
      guessers.flatMap((guesser) =>
        Array.from({ length: LIMITS.missesPerSocket }, (_, i) => guesser.request('look', wrongCode(i))),
      ),
    );
    // They go on with it all the time.
    const more = guessers.map((guesser, i) => guesser.request('look', wrongCode(i)));
    const late = new LiveStudent(server.origin, 'late');
    open.push(late);
    expect(await late.request('look', { code })).toMatchObject({ ok: true });
    expect(await late.attend(code, 'Late')).toMatchObject({ ok: true });
    expect(await late.request('look', { code: host.code })).toMatchObject({ ok: true });
    expect(await stranger().request('join', { code: host.code, name: 'guest' })).toMatchObject({ code: 'ask-host' });
    expect(await stranger().request('assignment', { code, assignment: 1 })).toMatchObject({
      code: 'unknown-assignment',
    });
    const back = await secondTab(server.origin, at('A1'), 'back');
    expect(back.room?.you.seat).toBe('A1');
    open.push(back);
    const recovered = { code, passphrase: 'correct horse', token: newToken() };
    expect(await stranger().request('recover', recovered)).toEqual({ ok: true });
    close();
    for (const guesser of guessers) guesser.close();
    await Promise.allSettled(more);
  });

  test('a guesser with a new socket for each wrong code does not lock others at the same address out of a room or class', async () => {
    // The clock stands still: whoever waits for a turn waits for ever.
    server = await startServer({ clock: fakeClock(), limits: { missesPerAddress: 1 } });
    const teacher = stranger();
    const host = await stranger().open();
    const token = newToken();
    const { code } = await teacher.request('openClass', { token });
    await teacher.request('enterClass', { code, token });
    for (let i = 0; i < 2; i += 1) await stranger().request('look', wrongCode(i));
    stranger()
      .request('look', wrongCode(2))
      .catch(() => undefined);
    expect(await stranger().request('attend', { code, name: 'Ann', token: newToken(), newPin: PIN })).toMatchObject({
      ok: true,
    });
    expect(await stranger().request('join', { code: host.code, name: 'Bea' })).toMatchObject({ ok: true });
  });

  test('who has mistyped a code often still gets in with the right one', async () => {
    server = await startServer();
    const { host, close } = await seatTable(server);
    const clumsy = stranger();
    for (let i = 0; i < LIMITS.missesPerSocket + 1; i += 1) await clumsy.request('look', wrongCode(i));
    expect(await clumsy.request('join', { code: host.code, name: 'clumsy' })).toMatchObject({ code: 'ask-host' });
    close();
  });

  test.each([
    ['one socket', { missesPerSocket: 3 }],
    ['one address', { missesPerAddress: 3 }],
    ['all together', { missesInAll: 3 }],
  ])('%s: after a few wrong codes, lookups run one at a time, with a delay after each wrong one', async (_, few) => {
    const clock = fakeClock();
    server = await startServer({ clock, limits: few });
    const guesser = stranger();
    for (let i = 0; i < 3; i += 1) await guesser.request('look', wrongCode(i));
    let answers = 0;
    const asked = Array.from({ length: 3 }, async (_, i) => {
      await guesser.request('look', wrongCode(i));
      answers += 1;
    });
    for (let looked = 1; looked <= 3; looked += 1) {
      await eventually(() => answers === looked, `${looked} answers`);
      // Whatever could be answered without time going on is answered before this.
      await guesser.request('enter', wrongToken('ZZZZ99', 1));
      expect(answers).toBe(looked);
      clock.advance(LIMITS.missMs);
    }
    await Promise.all(asked);
  });

  test('a wrong token gets the same error whether or not the room exists, and the right token works after many wrong ones', async () => {
    server = await startServer();
    const { host, close } = await seatTable(server);
    const { code, token } = host;
    const guesser = stranger();
    for (let i = 0; i < 2 * LIMITS.missesPerSocket; i += 1) {
      const wrong = wrongToken(i % 2 === 0 ? code : 'ZZZZ99', i);
      expect(await guesser.request('enter', wrong)).toEqual({ ok: false, code: 'bad-token', params: {} });
    }
    expect(await guesser.request('enter', { code, token, session: null, have: 0 })).toMatchObject({ ok: true });
    close();
  });

  test.runIf(elsewhere)('an address that guesses too often does not delay other addresses', async () => {
    const clock = fakeClock();
    server = await startServer({ clock, limits: { missesPerAddress: 2, missesInAll: 4 } });
    const guesser = stranger();
    const asked = Array.from({ length: 10 }, (_, i) => guesser.request('look', wrongCode(i)));
    await Promise.all(asked.slice(0, 3));
    // Its next guess waits for the clock, which stands still. Nobody elsewhere waits.
    expect(await fromElsewhere(server, 'ZZZZ98')).toMatchObject({ code: 'unknown-room' });
    expect(await fromElsewhere(server, 'ZZZZ99')).toMatchObject({ code: 'unknown-room' });
    guesser.close();
    await Promise.allSettled(asked);
  });
});

test.each([
  ['192.0.2.7', '192.0.2.7'],
  ['::ffff:192.0.2.7', '192.0.2.7'],
  ['2001:db8:1:2:3:4:5:6', '2001:db8:1:2'],
  ['2001:db8::6', '2001:db8:0:0'],
  ['2001:db8:1:2:3::', '2001:db8:1:2'],
  ['::1', '0:0:0:0'],
])('the address %s is rate-limited as %s', (address, counted) => {
  expect(networkOf(address)).toBe(counted);
});

describe('a client with a room code but no token', () => {
  test('is shown the protocol and how many seats are free, and nothing else', async () => {
    server = await startServer();
    const { host, close } = await seatTable(server);
    const code = host.code.toLowerCase().replace(/(...)/, '$1-');
    expect(await stranger().request('look', { code })).toEqual({
      ok: true,
      home: host.code,
      room: { code: host.code, phase: 'playing', protocol: 'paxos', armies: 3, free: 0 },
    });
    close();
  });

  test('cannot take an occupied seat, or read the game’s log or record', async () => {
    server = await startServer();
    const { host, at, close } = await seatTable(server);
    await at('P1').do({ type: 'prepare', to: ['A2'], n: 1 });
    const guest = await new LivePlayer(server.origin, 'guest').joinLate(host);
    open.push(guest);
    expect(await guest.arrange({ type: 'sit', seat: 'A2' })).toMatchObject({ ok: false, code: 'seat-taken' });
    expect(await guest.arrange({ type: 'sit', seat: 'any' })).toMatchObject({ ok: false, code: 'no-free-seat' });
    expect(await guest.request('record', {})).toMatchObject({ ok: false, code: 'record-closed' });
    expect(guest.log).toEqual([]);
    await host.do({ type: 'end' });
    await guest.until(() => guest.room?.phase === 'over', 'the end');
    expect(await guest.request('record', {})).toMatchObject({ ok: false, code: 'record-closed' });
    expect(guest.log.map(({ type }) => type)).toEqual(['ended']);
    close();
  });

  test('a token opens its own room and no other', async () => {
    server = await startServer();
    const one = await stranger().open();
    const other = await stranger().open();
    const { token } = one;
    const answer = await other.request('enter', { code: other.code, token, session: null, have: 0 });
    expect(answer).toMatchObject({ ok: false, code: 'bad-token' });
    expect((await one.enter()).ok).toBe(true);
  });

  test('cannot move, sit or fetch the record before it has entered the room', async () => {
    server = await startServer();
    const nobody = stranger();
    const answers = [
      await nobody.act({ type: 'order', value: '06:00' }),
      await nobody.arrange({ type: 'sit', seat: 'A1' }),
      await nobody.request('record', {}),
    ];
    for (const answer of answers) expect(answer).toEqual({ ok: false, code: 'not-entered', params: {} });
  });
});

test('a join beyond a room’s join limit is refused with too-many', async () => {
  server = await startServer({ limits: { joinsPerRoom: 3, members: 4 } });
  const host = await stranger().open();
  for (const name of ['a', 'b', 'c']) await stranger().request('join', { code: host.code, name });
  expect(await stranger().request('join', { code: host.code, name: 'd' })).toMatchObject({
    ok: false,
    code: 'too-many',
  });
});

test('refused and repeated joins do not count against the join limit, which is per address', async () => {
  server = await startServer({ limits: { joinsPerRoom: 2 } });
  const { code } = await stranger().open();
  const token = newToken();
  const join = (name: string, own = newToken()) => stranger().request('join', { code, name, token: own });
  expect(await join('Ann', token)).toMatchObject({ ok: true });
  for (let i = 0; i < 3; i += 1) expect(await join('Ann')).toMatchObject({ code: 'name-taken' });
  expect(await join('Ann', token)).toMatchObject({ ok: true });
  expect(await join('Bea')).toMatchObject({ ok: true });
  expect(await join('Cy')).toMatchObject({ code: 'too-many' });
  expect(await join('Ann', token)).toMatchObject({ ok: true });
  if (!elsewhere) return;
  const socket = await RawSocket.connect(server.origin, { localAddress: '127.0.0.2' });
  expect(await socket.request('join', JSON.stringify({ code, name: 'Cy' }))).toMatchObject({ ok: true });
  socket.close();
});

test('a full room refuses another join', async () => {
  server = await startServer({ limits: { members: 2 } });
  const host = await stranger().open();
  await stranger().join(host.code);
  expect(await stranger().request('join', { code: host.code, name: 'late' })).toMatchObject({ code: 'room-full' });
});
