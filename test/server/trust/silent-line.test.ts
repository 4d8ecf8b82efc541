/** A line that dies without a word, as where a phone changes from one network to another: nobody closes it. */
import { createServer, connect, type AddressInfo, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { endAndRead, sentBy } from '../../support/live-record.ts';
import { comeBack } from '../../support/live-return.ts';
import { startServer } from '../../support/live-server.ts';
import { settingsWith } from '../../support/live-table.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { measureSlowness } from '../../support/slowness.ts';

/** A way to the server that swallows everything once it is `cut`, and lets nobody know. */
async function silentWay(origin: string) {
  const ends: Socket[] = [];
  const way = createServer((near) => {
    const far = connect(Number(new URL(origin).port), '127.0.0.1');
    near.pipe(far).pipe(near);
    for (const end of [near, far]) end.on('error', () => undefined);
    ends.push(near, far);
  });
  await new Promise<void>((resolve) => way.listen(0, '127.0.0.1', resolve));
  return {
    origin: `http://127.0.0.1:${(way.address() as AddressInfo).port}`,
    cut: () => {
      for (const end of ends) end.unpipe().pause();
    },
    close: () => {
      for (const end of ends) end.destroy();
      way.close();
    },
  };
}

test('the ping interval and timeout detect a dead connection within ten seconds', async () => {
  const server = await startServer({ limits: LIMITS });
  const greeting = await (await fetch(`${server.origin}/socket.io/?EIO=4&transport=polling`)).text();
  const { pingInterval, pingTimeout } = JSON.parse(greeting.slice(1)) as { pingInterval: number; pingTimeout: number };
  expect(pingInterval + pingTimeout).toBeLessThan(10_000);
  await server.close();
});

test('when a connection dies silently, the player is shown as away and disconnects, and a resent move counts once', async () => {
  const server = await startServer({
    limits: { ...LIMITS, pongMs: Math.min(LIMITS.pongMs * measureSlowness(), PATIENCE_MS / 2) },
  });
  const way = await silentWay(server.origin);
  const host = await new LivePlayer(server.origin, 'host').open(settingsWith());
  const officer = await new LivePlayer(way.origin, 'officer').join(host.code);
  await officer.sit('P1');
  await host.arrange({ type: 'fill' });
  await host.arrange({ type: 'start' });
  await officer.until(() => officer.room?.phase === 'playing', 'the game');
  await officer.enter(true);

  way.cut();
  const id = 'the-very-same-id';
  const command: PlayerCommand = { type: 'prepare', to: ['A2'], n: 1 };
  officer.socket.emit('act', { id, command }, () => undefined);
  await Promise.all([
    host.until(() => host.room?.seats.find(({ seat }) => seat === 'P1')?.here === false, 'the officer to be away'),
    officer.until(() => !officer.socket.connected, 'the officer to notice'),
  ]);
  const back = await comeBack(server.origin, officer, 'back');
  for (let i = 0; i < 2; i += 1) expect(await back.act(command, id)).toMatchObject({ ok: true });
  expect(sentBy((await endAndRead(host)).events, 'P1', 1)).toBe(1);
  for (const player of [host, back]) player.close();
  way.close();
  await server.close();
});
