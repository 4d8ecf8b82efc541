/** While a new version goes in, servers of the old one are beside it. */
import path from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { openPostgres } from '#server/store/open-postgres.ts';
import { LOG_VERSION, NewerStream } from '#shared/host/base/log-version.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { roomStream } from '#shared/host/base/stream-names.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { isInstalled } from '../../tools/programs.ts';
import { instructorAt, studentsAt } from '../support/live-class.ts';
import { LivePlayer } from '../support/live-player.ts';
import { comeBack, tryToComeBack } from '../support/live-return.ts';
import { startServer, type LiveServer } from '../support/live-server.ts';
import { seatTable } from '../support/live-table.ts';
import { startBalancer } from '../support/nginx.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { CLASS_PASSWORD, playingClass } from '../support/playing-class.ts';
import { newDatabase } from '../support/postgres.ts';
import { measureSlowness } from '../support/slowness.ts';
import { StubbornPlayer } from '../support/stubborn-player.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const log = pino({ level: 'silent' });

/** So many versions ahead of this one, in its logs and on the wire. */
async function serverOn(address: string, newer: number, port = 0): Promise<LiveServer> {
  const store = await openPostgres(address, log, { version: LOG_VERSION + newer, databaseMs: PATIENCE_MS });
  if (typeof store === 'string') throw new Error(store);
  return startServer({ store, shared: true, wireVersion: WIRE_VERSION + newer, port, classPassword: CLASS_PASSWORD });
}

test.runIf(isInstalled('nginx') && isInstalled('PostgreSQL'))(
  'a class plays on with its old pages while one server after another is replaced by a newer one',
  async () => {
    const address = await newDatabase();
    const servers = await Promise.all([0, 0, 0].map((newer) => serverOn(address, newer)));
    const nginx = await startBalancer(
      servers.map(({ origin }) => origin),
      path.join(temporaryFolder(), 'nginx'),
    );
    onTestFinished(async () => {
      await nginx.end();
      await Promise.all(servers.map((server) => server.close()));
    });
    const playing = await playingClass(8, (home) => `${nginx.origin}?home=${home}`, measureSlowness());
    const version = WIRE_VERSION + 1;
    for (const [i, { origin, close }] of servers.entries()) {
      await close();
      servers[i] = await serverOn(address, 1, Number(new URL(origin).port));
      await playing.allActAgain();
      const newPage = new LivePlayer(`${origin}?version=${version}`, 'a new page', { version });
      await expect(newPage.connected()).resolves.toBeUndefined();
      newPage.close();
    }
    await playing.endAndExpectAll();
  },
);

test.runIf(isInstalled('nginx') && isInstalled('PostgreSQL'))(
  'an older server hands off a game that a newer server has written to, and a newer client too',
  async () => {
    const address = await newDatabase();
    const servers = await Promise.all([0, 0, 1].map((newer) => serverOn(address, newer)));
    const [old, , latest] = servers.map(({ origin }) => origin);
    if (old === undefined || latest === undefined) throw new Error('no servers');
    const nginx = await startBalancer(
      servers.map(({ origin }) => origin),
      path.join(temporaryFolder(), 'nginx'),
    );
    onTestFinished(async () => {
      await nginx.end();
      await Promise.all(servers.map((server) => server.close()));
    });

    const table = await seatTable({ origin: old });
    const { code } = table.host;
    const player = new StubbornPlayer('A1', table.at('A1'), Promise.resolve(`${nginx.origin}?home=${code}`));
    await player.do({ type: 'order', value: '06:00' });
    const other = await comeBack(latest, table.at('A2'), 'A2');
    await other.do({ type: 'order', value: '07:00' });
    await player.do({ type: 'order', value: '08:00' });
    expect(player.log.flatMap((event) => (event.type === 'ordered' ? [event.value] : []))).toEqual(['06:00', '08:00']);

    const handshake = (home: string, version = WIRE_VERSION) =>
      fetch(`${old}/socket.io/?EIO=4&transport=polling&home=${home}&version=${version}`).then(({ status }) => status);
    expect(await tryToComeBack(`${old}?home=${code}`, player.line, 'A1 at the old one')).toBeNull();
    expect(await handshake(code)).toBe(404);
    expect([await handshake('OTHER'), await handshake('OTHER', WIRE_VERSION + 1)]).toEqual([200, 404]);
    // Nobody bars a home by asking for what is not of it.
    expect(await tryToComeBack(`${old}?home=OTHER`, player.line, 'A1 under another home')).toBeNull();
    expect(await handshake('OTHER')).toBe(200);
    for (const line of [other, player.line]) line.close();
    table.close();
  },
);

test('an older server that cannot read a room written by a newer one turns away only that room’s class', async () => {
  const store = memoryStore(Date.now);
  const latest = await startServer({ store, shared: true });
  onTestFinished(latest.close);
  const instructor = instructorAt(latest);
  const stranger = instructorAt(latest);
  const own = await instructor.openClass();
  const other = await stranger.openClass();
  const [student] = await studentsAt(latest, own, 1);
  await instructor.rule({ type: 'seat', all: false });
  await student?.enterRoom();
  const code = student?.code ?? '';
  expect(await stranger.request('look', { code })).toMatchObject({ room: { code }, home: own });

  const read: typeof store.read = (stream, after) =>
    stream === roomStream(code) ? Promise.reject(new NewerStream(stream)) : store.read(stream, after);
  const old = await startServer({ store: { ...store, read }, shared: true });
  onTestFinished(old.close);
  const afterALook = async (home: string): Promise<number> => {
    const line = new LivePlayer(`${old.origin}?home=${home}`, home);
    expect(await line.request('look', { code })).toMatchObject({ code: 'moved' });
    await line.until(() => !line.socket.connected, 'the end of the line');
    return (await fetch(`${old.origin}/socket.io/?EIO=4&transport=polling&home=${home}`)).status;
  };
  expect([await afterALook(other), await afterALook(own)]).toEqual([200, 404]);
});
