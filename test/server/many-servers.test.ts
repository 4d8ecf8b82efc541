/** Three servers on one store, behind the real nginx and the real HAProxy as the documents set them up. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { NewerStream } from '#shared/host/base/log-version.ts';
import { newToken } from '#server/system/random-ids.ts';
import { recipeIn } from '../../tools/local-nginx.ts';
import { isInstalled } from '../../tools/programs.ts';
import { eventually } from '../support/eventually.ts';
import { startHaproxy } from '../support/haproxy.ts';
import { LivePlayer } from '../support/live-player.ts';
import { startServer, type LiveServer } from '../support/live-server.ts';
import { seatTable } from '../support/live-table.ts';
import { moodyStore, type MoodyStore } from '../support/moody-store.ts';
import { spellingsWithMetrics, startBalancer, type Balancer } from '../support/nginx.ts';
import { RawSocket } from '../support/raw-socket.ts';
import { offeredTo } from '../support/sharing.ts';
import { StubbornPlayer } from '../support/stubborn-player.ts';

const ROOT = path.join(import.meta.dirname, '../..');

test('the Compose file has the same nginx configuration as the docs', () => {
  const [, said = ''] = /content: \|\n([^]*)$/.exec(readFileSync(path.join(ROOT, 'compose.many.yaml'), 'utf8')) ?? [];
  const names = ['one', 'two', 'three'];
  const wanted = names.reduce(
    (text, name, i) => text.replace(`10.0.0.${i + 1}`, name),
    recipeIn(readFileSync(path.join(ROOT, 'docs/hosting/many-servers.md'), 'utf8')),
  );
  expect(said.replaceAll(/^ {6}/gm, '').replaceAll('$$', '$')).toBe(wanted);
});

const BALANCERS = [
  { name: 'nginx', isThere: isInstalled('nginx'), start: startBalancer },
  { name: 'HAProxy', isThere: isInstalled('HAProxy'), start: startHaproxy },
];

for (const { name, isThere, start } of BALANCERS)
  describe.runIf(isThere)(`three servers behind ${name}`, () => {
    let folder: string;
    let balancer: Balancer;
    let servers: readonly LiveServer[];
    let stores: readonly MoodyStore[];
    /** By home: the servers that were asked with it. */
    const asked = new Map<string, Set<number>>();

    beforeAll(async () => {
      folder = mkdtempSync(path.join(tmpdir(), 'three-armies-many-'));
      const store = memoryStore(Date.now);
      stores = [1, 2, 3].map(() => moodyStore(store));
      servers = await Promise.all(
        stores.map((own) => startServer({ store: own, shared: true, base: '/paxos', metrics: 'all' })),
      );
      for (const [i, { application }] of servers.entries()) {
        for (const event of ['request', 'upgrade']) {
          application.http.prependListener(event, ({ url }: { url: string }) => {
            const home = new URL(url, 'http://here').searchParams.get('home');
            if (home !== null) asked.getOrInsert(home, new Set()).add(i);
          });
        }
      }
      balancer = await start(
        servers.map(({ origin }) => origin),
        path.join(folder, 'balancer'),
      );
    });
    afterAll(async () => {
      await balancer.end();
      await Promise.all(servers.map((server) => server.close()));
      rmSync(folder, { recursive: true });
    });

    const at = (home: string): string => `${balancer.origin}?home=${home}`;

    /** A game at one of them: its players, as they come back by themselves, and that server. */
    async function playing() {
      // Not by the balancer: it takes back a server that had failed, and the room would move while people sit down.
      const table = await seatTable({ origin: servers[0]?.origin ?? '' });
      const { code } = table.host;
      const back = Promise.resolve(at(code));
      const player = new StubbornPlayer('A1', table.at('A1'), back);
      await player.return();
      const [index = 0] = asked.get(code) ?? [];
      return { table, code, player, index };
    }

    test('clients with the same home parameter reach the same server, over any transport', async () => {
      const homes = Array.from({ length: 12 }, (_, i) => `HOME${i + 10}`);
      for (const home of homes) {
        for (const transports of [['websocket'], ['polling'], ['polling', 'websocket']]) {
          const player = new LivePlayer(at(home), home, { transports });
          expect(await player.request('look', { code: 'ZZZZ99' })).toMatchObject({ code: 'unknown-room' });
          player.close();
        }
      }
      const used = homes.map((home) => [...(asked.get(home) ?? [])]);
      expect(used.map(({ length }) => length)).toEqual(homes.map(() => 1));
      expect(new Set(used.flat()).size).toBeGreaterThan(1);
    });

    test('no spelling of /metrics gets through', async () => {
      expect(await (await fetch(`${servers[0]?.origin ?? ''}/metrics`)).text()).toContain('three_armies_rooms');
      expect(await spellingsWithMetrics(balancer.origin, ['', '/paxos'])).toEqual([]);
    });

    test('an idle client gets keep-alive frames, so that the balancer does not mark the server as down', async () => {
      const silent = await RawSocket.connect(balancer.origin);
      const signs = () => silent.frames.filter((frame) => frame === '6').length;
      await silent.until(() => silent.closed || signs() > 3, 'signs of life');
      expect(silent.closed).toBe(false);
      silent.close();
    });

    test('a share request is retried on the next server if the first is too old to read the game', async () => {
      for (const store of stores.slice(1)) {
        const read = vi.spyOn(store, 'read').mockRejectedValue(new NewerStream('room/NEWER2'));
        onTestFinished(() => {
          read.mockRestore();
        });
      }
      const asking = { code: 'NEWER2', token: newToken(), session: 'some-session' };
      // Each of them is the first once. Only a server that can read the log finds the token wrong.
      for (const { origin } of servers)
        expect(await offeredTo(balancer, asking), origin).toMatchObject({ code: 'bad-token' });
    });

    test.each([
      ['is too new', '/socket.io/?EIO=4&transport=websocket&version=9999'],
      ['leads nowhere', '/nowhere'],
    ])('a WebSocket that %s is refused, and the balancer marks no server as down', async (_what, address) => {
      const key = { 'Sec-WebSocket-Version': '13', 'Sec-WebSocket-Key': Buffer.alloc(16).toString('base64') };
      const asking = get(balancer.origin + address, {
        headers: { Connection: 'Upgrade', Upgrade: 'websocket', ...key },
      });
      const [answer] = (await once(asking, 'response')) as [IncomingMessage];
      answer.resume();
      expect([answer.statusCode, (await fetch(`${balancer.origin}/readyz`)).status]).toEqual([404, 200]);
    });

    test('a server that cannot write hands its clients to the others, and is not ready until it can', async () => {
      const { table, player, index, code } = await playing();
      const store = stores[index];
      if (store === undefined) throw new Error('no such server');
      store.down = true;
      await player.do({ type: 'order', value: '06:00' });
      expect(asked.get(code)?.size).toBeGreaterThan(1);
      const readyAt = async () => (await fetch(`${servers[index]?.origin ?? ''}/readyz`)).status;
      expect(await readyAt()).toBe(503);
      store.down = false;
      await eventually(async () => (await readyAt()) === 200, 'the server to be back');
      await player.do({ type: 'order', value: '07:00' });
      expect(player.log.filter(({ type }) => type === 'ordered')).toHaveLength(2);
      player.line.close();
      table.close();
    });

    test('a server that stops hands its games over, and nothing that was acknowledged is lost', async () => {
      const { table, player, index } = await playing();
      await player.do({ type: 'order', value: '06:00' });
      const stopping = servers[index]?.close();
      await player.do({ type: 'order', value: '07:00' });
      await stopping;
      await player.do({ type: 'order', value: '08:00' });
      expect(player.log).toMatchObject(['06:00', '07:00', '08:00'].map((value) => ({ type: 'ordered', value })));
      player.line.close();
      table.close();
    });
  });
