/** A server under a path, behind the real nginx: pages, sockets, and who asks. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { configFrom } from '#server/config.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { isInstalled } from '../../../tools/programs.ts';
import { spellingsWithMetrics, startNginx } from '../../support/nginx.ts';
import { RawSocket } from '../../support/raw-socket.ts';

const PAGE = '<!doctype html><html lang="en"><script src="./early.js"></script>';

let folder: string;
let server: LiveServer;

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'three-armies-proxy-'));
  mkdirSync(path.join(folder, 'page'));
  for (const name of ['index.html', 'page.html']) writeFileSync(path.join(folder, 'page', name), PAGE);
  writeFileSync(path.join(folder, 'page', 'early.js'), '// early');
  writeFileSync(path.join(folder, 'page', '404.html'), 'nobody here <a href="./">home</a>');
  // The proxy and those who come through it are all on this machine: only one of its addresses is the proxy's.
  const limits = { joinsPerRoom: 2 };
  server = await startServer({
    base: '/paxos',
    page: path.join(folder, 'page'),
    trustProxy: '127.0.0.1',
    metrics: 'all',
    limits,
  });
});
afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

async function expectAllThere(origin: string): Promise<void> {
  for (const where of ['', '/', '/?at=1', '/room/K7Q4MX']) {
    const response = await fetch(`${origin}/paxos${where}`);
    expect(response.status, where).toBe(200);
    const text = await response.text();
    expect(text).toContain('data-base="/paxos"');
    expect(text).toContain('src="/paxos/early.js"');
  }
  expect(await (await fetch(`${origin}/paxos/early.js`)).text()).toBe('// early');
  expect(await (await fetch(`${origin}/paxos/nowhere`)).text()).toContain('href="/paxos/"');
  for (const transports of [['websocket'], ['polling']]) {
    const player = new LivePlayer(origin, 'Ann', { transports, path: '/paxos/socket.io' });
    expect(await player.request('look', { code: 'ZZZZ99' }), transports[0]).toMatchObject({ code: 'unknown-room' });
    player.close();
  }
}

test('everything is served under the base path, and at the root for a proxy that strips it', async () => {
  await expectAllThere(server.origin);
  expect((await fetch(`${server.origin}/room/K7Q4MX`)).status).toBe(200);
  expect((await fetch(`${server.origin}/paxosroom`)).status).toBe(404);
});

test('through a proxy, only the exact path /metrics serves metrics, so one rule is enough to block them', async () => {
  const status = async (where: string) =>
    (await fetch(server.origin + where, { headers: { 'X-Forwarded-For': '203.0.113.9' } })).status;
  expect(await Promise.all(['/metrics', '/metrics/', '/Metrics'].map(status))).toEqual([200, 404, 404]);
});

test('an invalid BASE stops the server’s start with a clear error', () => {
  expect(configFrom({ BASE: '/play/paxos/' }, '/').base).toBe('/play/paxos');
  expect(configFrom({ BASE: '/' }, '/').base).toBe('');
  for (const wrong of ['paxos', '/"><script>', '/../x', 'https://example.org/paxos'])
    expect(() => configFrom({ BASE: wrong }, '/')).toThrow(/^BASE must be a path such as \/paxos/);
});

describe.runIf(isInstalled('nginx'))('behind the real nginx, set up as the documents say', () => {
  test.each([
    ['passes the path on', (recipe: string) => recipe],
    ['takes the path away', (recipe: string) => recipe.replace('/paxos', '/paxos/').replace(':3000;', ':3000/;')],
  ])('a proxy that %s serves the pages, and never the metrics', async (_, change) => {
    const nginx = await startNginx(server.origin, path.join(folder, 'nginx'), change);
    if (change('/paxos') === '/paxos') await expectAllThere(nginx.origin);
    else expect((await fetch(`${nginx.origin}/paxos/room/K7Q4MX`)).status).toBe(200);
    expect(await spellingsWithMetrics(nginx.origin, ['/paxos', '/paxos/paxos'])).toEqual([]);
    await nginx.end();
  });

  test.runIf(process.platform === 'linux')(
    'rate limits apply to each client’s real address, whatever X-Forwarded-For it forges',
    async () => {
      const nginx = await startNginx(server.origin, path.join(folder, 'nginx'));
      const host = await new LivePlayer(server.origin, 'host', { path: '/paxos/socket.io' }).open();
      const join = async (localAddress: string, forged: string) => {
        const headers = { 'x-forwarded-for': forged };
        const socket = await RawSocket.connect(`${nginx.origin}/paxos`, { localAddress, headers });
        const { ok, code } = await socket.request('join', JSON.stringify({ code: host.code, name: forged }));
        socket.close();
        return ok === true ? 'in' : code;
      };
      expect(await join('127.0.0.2', '192.0.2.1')).toBe('in');
      expect(await join('127.0.0.2', '192.0.2.2')).toBe('in');
      expect(await join('127.0.0.2', '192.0.2.3')).toBe('too-many');
      expect(await join('127.0.0.3', '192.0.2.3')).toBe('in');
      host.close();
      await nginx.end();
    },
  );
});
