/** What whoever runs the server reads when something goes wrong. */
import path from 'node:path';
import { expect, test } from 'vitest';
import { connect } from '#server/store/sqlite.ts';
import { storeInThread } from '#server/store/store-in-thread.ts';
import { newLog } from '#server/system/log.ts';
import { eventually } from '../../support/eventually.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a store error is logged with its message and its stream', async () => {
  const file = path.join(temporaryFolder(), 'games.db');
  const lines: string[] = [];
  const log = newLog('warn', { write: (line) => void lines.push(line) });
  const server = await startServer({ store: await storeInThread(file), log });
  const host = await new LivePlayer(server.origin, 'host').open();
  const breakDown = (sql: string): void => {
    const db = connect(file);
    db.exec(sql);
    db.close();
  };
  const stream = `room/${host.code}`;

  breakDown('ALTER TABLE names RENAME TO hidden');
  const late = new LivePlayer(server.origin, 'late');
  expect(await late.request('join', { code: host.code, name: 'late' })).toMatchObject({ code: 'store-down' });
  const [first = '{}'] = lines;
  expect(JSON.parse(first)).toMatchObject({ stream, error: { message: 'no such table: names', code: 'SQLITE_ERROR' } });

  breakDown('ALTER TABLE hidden RENAME TO names; ALTER TABLE heads RENAME TO hidden');
  lines.length = 0;
  const asked = host.arrange({ type: 'sit', seat: 'P1' });
  await eventually(() => lines.length > 0, 'a line in the log');
  const [second = '{}'] = lines;
  expect(JSON.parse(second)).toMatchObject({ stream, error: { message: 'no such table: heads' } });
  breakDown('ALTER TABLE hidden RENAME TO heads');
  expect(await asked).toMatchObject({ ok: true });
  for (const player of [host, late]) player.close();
  await server.close();
});

test.each([
  ['info', false],
  ['debug', true],
] as const)(
  'at level %s the log includes IP addresses: %s; it never has player names, and a health check sets no cookie',
  async (level, has) => {
    const lines: string[] = [];
    const log = newLog(level, { write: (line) => void lines.push(line) });
    const server = await startServer({ log });
    const host = await new LivePlayer(server.origin, 'Ann Lee').open();
    const response = await fetch(`${server.origin}/healthz`);
    expect(response.headers.get('set-cookie')).toBeNull();
    if (has) await eventually(() => lines.length > 0, 'the request in the log');
    host.close();
    await server.close();
    expect(lines.join('').includes('"remoteAddress":"127.0.0.1"')).toBe(has);
    expect(lines.join('')).not.toContain('Ann Lee');
  },
);
