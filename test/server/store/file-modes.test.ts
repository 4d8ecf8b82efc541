/** The database and its copies hold working personal links, so only the server's user may read them. */
import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { backUp, restoreBackup } from '#server/store/backup.ts';
import { databaseFileIn, openDataFolder } from '#server/store/open-data-folder.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const modeOf = (file) => (statSync(file).mode & 0o7777).toString(8);
const filesIn = (folder) => readdirSync(folder).map((name) => path.join(folder, name));
const modesIn = (folder) => [modeOf(folder), ...new Set(filesIn(folder).map(modeOf))];

async function open(folder) {
  const store = await openDataFolder(folder, console);
  await store.setName('class/ABCDEF', 's1', 'Ada');
  return store;
}

/** As an earlier release left it. */
async function readableFolder() {
  const folder = path.join(temporaryFolder(), 'data');
  await (await open(folder)).close();
  writeFileSync(path.join(folder, 'three-armies-before-2026-01-01-00-00-00.db'), '');
  writeFileSync(`${databaseFileIn(folder)}.damaged-2026-01-01-00-00-00`, '');
  for (const file of filesIn(folder)) chmodSync(file, 0o644);
  chmodSync(folder, 0o755);
  return folder;
}

describe.skipIf(process.platform === 'win32')('modes', () => {
  test('a new data folder is private, with its database, write-ahead log and lock', async () => {
    const folder = path.join(temporaryFolder(), 'data');
    onTestFinished((await open(folder)).close);
    expect(readdirSync(folder)).toEqual(expect.arrayContaining(['three-armies.db-wal', 'three-armies.db-shm']));
    expect(modesIn(folder)).toEqual(['700', '600']);
  });

  test('an existing data folder becomes private when it is opened', async () => {
    const folder = await readableFolder();
    onTestFinished((await open(folder)).close);
    expect(modesIn(folder)).toEqual(['700', '600']);
  });

  test('a backup is private, and leaves the folder that it was made from as it was', async () => {
    const folder = await readableFolder();
    const file = path.join(temporaryFolder(), 'games.backup');
    writeFileSync(`${file}.part`, 'left by a crash', { mode: 0o644 });
    const files = filesIn(folder);
    expect(await backUp(folder, file)).toBeNull();
    expect([modeOf(file), ...modesIn(folder)]).toEqual(['600', '755', '644']);
    expect(filesIn(folder)).toEqual(files);
  });

  test('restoring a backup that anyone can read gives a private database', async () => {
    const file = path.join(temporaryFolder(), 'games.backup');
    await backUp(await readableFolder(), file);
    chmodSync(file, 0o444);
    const folder = await readableFolder();
    expect(restoreBackup(folder, file)).toEqual({ before: expect.any(String) });
    expect(modeOf(databaseFileIn(folder))).toBe('600');
  });

  test('a folder that all users share, like /tmp, keeps its mode, and so do other files in it', async () => {
    const folder = path.join(temporaryFolder(), 'shared');
    const other = path.join(folder, 'notes.txt');
    mkdirSync(folder);
    writeFileSync(other, '');
    chmodSync(folder, 0o1777);
    chmodSync(other, 0o644);
    await (await open(folder)).close();
    expect([folder, other, databaseFileIn(folder)].map(modeOf)).toEqual(['1777', '644', '600']);
  });
});
