/** A disk that has changed one digit of an order. */
import path from 'node:path';
import { pino } from 'pino';
import { expect, test } from 'vitest';
import { connect } from '#server/store/sqlite.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { LivePlayer } from '../support/live-player.ts';
import { secondTab } from '../support/live-return.ts';
import { startServer } from '../support/live-server.ts';
import { seatTable } from '../support/live-table.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test('a game whose stored order was altered is refused as damaged and logged, and another game goes on', async () => {
  const file = path.join(temporaryFolder(), 'games.db');
  const before = await startServer({ store: sqliteStore(file) });
  const damaged = await seatTable(before);
  const other = await seatTable(before);
  for (const table of [damaged, other]) {
    expect(await table.at('A1').act({ type: 'order', value: '06:00' })).toMatchObject({ ok: true });
  }
  const { session } = damaged.host;
  for (const table of [damaged, other]) table.close();
  await before.close();
  const db = connect(file);
  const change = db.prepare(`UPDATE log SET lines = replace(lines, '"06:00"', '"07:00"')
    WHERE stream = ? AND lines LIKE '%"ordered"%'`);
  expect(change.run(`session/${session}`).changes).toBe(1);
  db.close();

  const logged: string[] = [];
  const log = pino({ level: 'warn' }, { write: (line: string) => void logged.push(line) });
  const server = await startServer({ store: sqliteStore(file), log });
  const { code, token } = damaged.host;
  const late = new LivePlayer(server.origin, 'late');
  for (let times = 0; times < 2; times += 1) {
    expect(await late.request('enter', { code, token, session: null, have: 0 })).toMatchObject({ code: 'damaged' });
    expect(await late.request('join', { code, name: 'late' })).toMatchObject({ ok: false, code: 'damaged' });
  }
  const wish = await fetch(`${server.origin}/shares/offer`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', origin: server.origin },
    body: JSON.stringify({ code, token, session }),
  });
  expect(await wish.json()).toMatchObject({ ok: false, code: 'damaged' });
  expect(logged.filter((line) => line.includes(`session/${session}`))).toHaveLength(1);
  expect(logged).toHaveLength(1);

  const back = await secondTab(server.origin, other.at('A1'), 'back');
  expect(back.log).toMatchObject([{ type: 'ordered', value: '06:00' }]);
  expect(await back.act({ type: 'order', value: '05:00' })).toMatchObject({ ok: true });
  for (const player of [late, back]) player.close();
  await server.close();
});

test('a stored game of an unknown format is not played on: it is refused, and named in the log once', async () => {
  const store = memoryStore(Date.now);
  const before = await startServer({ store });
  const { host, close } = await seatTable(before);
  const stream = `session/${host.session}`;
  close();
  await before.close();
  const lines = (await store.read(stream))
    .flatMap((one) => one.lines)
    .map((line) => line.replace('record/1', 'record/9'));
  await store.remove(stream);
  await store.commit([{ stream, after: 0, lines, commands: [] }]);

  const logged: string[] = [];
  const log = pino({ level: 'warn' }, { write: (line: string) => void logged.push(line) });
  const server = await startServer({ store, log });
  const back = new LivePlayer(server.origin, 'back');
  const place = { code: host.code, token: host.token, session: null, have: 0 };
  for (let times = 0; times < 2; times += 1)
    expect(await back.request('enter', place)).toMatchObject({ code: 'damaged' });
  expect(logged).toEqual([expect.stringContaining(stream)]);
  back.close();
  await server.close();
});
