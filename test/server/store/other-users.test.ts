/** An operator's commands leave the data folder usable for a server that runs as another user. Only root can act as those users. */
import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { backUp, restoreBackup } from '#server/store/backup.ts';
import { databaseFileIn, openDataFolder } from '#server/store/open-data-folder.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { isRoot } from '../../../tools/programs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ROOT = 0;
const SERVICE = 61_001;
const OPERATOR = 61_002;
const GROUP = 61_003;
const STORE = new URL('../../../server/store/', import.meta.url).href;

/** The code is loaded first, because the user may not be able to read this clone. Returns what `expression` gives. */
function runAs(user: number, expression: string, ...args: string[]): string {
  const script = `
    import { backUp } from '${STORE}backup.ts';
    import { lockForServer } from '${STORE}folder-lock.ts';
    import { heartbeatIn } from '${STORE}heartbeat-file.ts';
    import { databaseFileIn } from '${STORE}open-data-folder.ts';
    import { closeSeal, openSeal } from '${STORE}sqlite-seal.ts';
    import { sqliteStore } from '${STORE}sqlite-store.ts';
    process.setgroups([${GROUP}]);
    process.setgid(${user});
    process.setuid(${user});
    const [, folder, file] = process.argv;
    async function serve() {
      const lock = lockForServer(folder);
      openSeal(databaseFileIn(folder));
      const store = sqliteStore(databaseFileIn(folder));
      await store.setName('class/A', 's2', 'Bea');
      const names = await store.names('class/A');
      await store.close();
      closeSeal(databaseFileIn(folder));
      lock.release();
      return [...names.values(), await heartbeatIn(folder).last()].join(' ').trim();
    }
    console.log(await ${expression});`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script, ...args], {
    encoding: 'utf8',
  });
  return (stdout + stderr).trim();
}

const serve = (folder: string): string => runAs(SERVICE, 'serve()', folder);

function folderOf(owner: number, group: number, mode: number): string {
  const folder = temporaryFolder();
  chownSync(folder, owner, group);
  chmodSync(folder, mode);
  return folder;
}

async function databaseWithAda(): Promise<string> {
  const file = databaseFileIn(temporaryFolder());
  const store = sqliteStore(file);
  await store.setName('class/A', 's1', 'Ada');
  await store.close();
  return file;
}

function accessIn(folder: string) {
  return ['.', ...readdirSync(folder)].map((name) => {
    const { uid, gid, mode } = statSync(path.join(folder, name));
    return { name, uid, gid, mode };
  });
}

describe.runIf(isRoot)('a server that runs as its own user', () => {
  test('still starts in a folder that it shares through a group, after root’s backup and the owner’s failed one', async () => {
    const folder = folderOf(OPERATOR, GROUP, 0o770);
    serve(folder);
    const before = accessIn(folder);
    const file = path.join(folderOf(OPERATOR, OPERATOR, 0o700), 'games.backup');
    expect(runAs(OPERATOR, 'backUp(folder, file)', folder, file)).toMatch(/^The backup could not be written/);
    expect(await backUp(folder, file)).toBeNull();
    expect(accessIn(folder)).toEqual(before);
    expect(serve(folder)).toBe('Bea');
  });

  test('still starts after a backup by the owner of a database that it shares through a group', async () => {
    const folder = folderOf(OPERATOR, GROUP, 0o770);
    restoreBackup(folder, await databaseWithAda());
    const file = path.join(folderOf(OPERATOR, OPERATOR, 0o700), 'games.backup');
    expect(runAs(OPERATOR, 'backUp(folder, file)', folder, file)).toBe('null');
    expect(serve(folder)).toBe('Ada Bea restored');
  });

  test.each([
    ['its own empty folder', SERVICE, 0o700, false],
    ['its own folder', SERVICE, 0o700, true],
    ['an empty folder that it shares through a group', ROOT, 0o770, false],
    ['a folder that it shares through a group', OPERATOR, 0o770, true],
  ])('starts after root has restored a backup into %s', async (_, owner, mode, isUsed) => {
    const folder = folderOf(owner, GROUP, mode);
    if (isUsed) serve(folder);
    expect(restoreBackup(folder, await databaseWithAda())).toHaveProperty('before');
    expect(serve(folder)).toBe('Ada Bea restored');
    expect(accessIn(folder).filter((one) => (one.mode & 0o007) !== 0)).toEqual([]);
  });

  test('starts after root has opened its folder for a command', async () => {
    const folder = folderOf(SERVICE, SERVICE, 0o700);
    await sqliteStore(databaseFileIn(folder)).close();
    chownSync(databaseFileIn(folder), SERVICE, SERVICE);
    await (await openDataFolder(folder, console, 'Stop it first.')).close();
    expect(serve(folder)).toBe('Bea');
  });
});
