/** The two commands as people run them, beside a server that runs. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, copyFileSync, existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { restoreBackup } from '#server/store/backup.ts';
import { secondTab } from '../../support/live-return.ts';
import { seatTable } from '../../support/live-table.ts';
import { CLI, startProcess } from '../../support/server-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../../..');

/** The exit code, a space, and all that was said. */
async function command(name: 'backup' | 'restore', data: string, ...args: readonly string[]): Promise<string> {
  const isAddress = data.startsWith('postgresql:');
  const env = { ...process.env, [isAddress ? 'DATABASE_URL' : 'DATA']: data };
  const child = spawn(process.execPath, [...CLI, name, ...args], { cwd: isAddress ? ROOT : path.dirname(data), env });
  let said = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text: Buffer) => (said += text.toString()));
  const [status] = (await once(child, 'close')) as [number];
  return `${status} ${said}`;
}

test('a backup of a running server brings back what was in it, and nothing later', async () => {
  const folder = temporaryFolder();
  const data = path.join(folder, 'data');
  const first = await startProcess(data);
  const table = await seatTable(first);
  await table.at('A1').do({ type: 'order', value: '06:00' });
  expect(await command('backup', data, 'games.backup')).toMatch(/^0 Backed up .*data to .*games\.backup\./);
  await table.at('A1').do({ type: 'order', value: '07:00' });
  expect(readdirSync(folder).sort()).toEqual(['data', 'games.backup']);

  expect(await command('backup', data, 'games.backup')).toMatch(/^1 .*already exists\. Choose another name/);
  expect(await command('restore', data, 'games.backup')).toMatch(/^1 A server is using .*process \d+/);
  const player = table.at('A1');
  table.close();
  await first.end('SIGTERM');

  const restored = await command('restore', data, 'games.backup');
  const [, before = ''] = /^0 Restored .*\nThe previous database is now (\S+\.db)\./.exec(restored) ?? [];
  expect(existsSync(before)).toBe(true);
  const second = await startProcess(data);
  const back = await secondTab(second.origin, player, 'back');
  expect(back.log).toMatchObject([{ type: 'ordered', value: '06:00' }]);
  expect(await back.act({ type: 'order', value: '05:00' })).toMatchObject({ ok: true });
  back.close();
  await second.end('SIGTERM');
});

test('an invalid backup or restore command prints a clear error, and writes nothing', async () => {
  const folder = temporaryFolder();
  const data = path.join(folder, 'data');
  writeFileSync(path.join(folder, 'letter.txt'), 'Dear general, '.repeat(1000));
  expect(await command('backup', data, 'a.backup')).toMatch(/^1 There are no games in /);
  expect(await command('backup', '', 'a.backup')).toMatch(/^1 DATA is empty\./);
  expect(await command('restore', data, 'missing')).toMatch(/^1 .*missing does not exist\./);
  expect(await command('restore', data, 'letter.txt')).toMatch(/^1 .*letter\.txt is not a Three Armies backup/);
  expect(await command('backup', 'postgresql://ann:secret@db/games', 'a.backup')).toMatch(/^1 .*PostgreSQL.* pg_dump /);
  expect(await command('restore', data)).toMatch(/^2 .*\nusage: three-armies restore FILE/);
  expect(await command('backup', data, 'a.backup', '--data', 'other')).toContain(path.join(folder, 'other'));
  expect(readdirSync(folder)).toEqual(['letter.txt']);
});

test('restores in quick succession each keep the database that they replace', () => {
  const data = temporaryFolder();
  const backup = path.join(ROOT, 'test/compat/releases/50e81d61/backup.db');
  for (let i = 0; i < 5; i += 1) restoreBackup(data, backup);
  expect(readdirSync(data).filter((name) => name.includes('-before-'))).toHaveLength(4);
});

test('a read-only backup is restored as a database that the server can write to', () => {
  const data = temporaryFolder();
  const backup = path.join(temporaryFolder(), 'backup.db');
  copyFileSync(path.join(ROOT, 'test/compat/releases/50e81d61/backup.db'), backup);
  chmodSync(backup, 0o400);
  restoreBackup(data, backup);
  const databases = readdirSync(data).filter((name) => name.endsWith('.db'));
  expect(databases.map((name) => statSync(path.join(data, name)).mode & 0o600)).toEqual([0o600]);
});
