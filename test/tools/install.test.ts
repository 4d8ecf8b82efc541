/** What a script does first in a clone, on each version of Node. A stand-in for npm reports how it was called. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { driverFailure } from '../../server/store/sqlite-driver.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../..');

/** The clone has exactly the locked packages. */
function runOn(version: string, env: NodeJS.ProcessEnv = {}) {
  const clone = temporaryFolder();
  for (const file of [
    'tools/run.mjs',
    'tools/install.mjs',
    'tools/progress.mjs',
    'server/system/node-version.mjs',
    'package-lock.json',
  ])
    cpSync(path.join(ROOT, file), path.join(clone, file));
  cpSync(path.join(ROOT, 'package-lock.json'), path.join(clone, 'node_modules/.package-lock.json'));
  const standIns = {
    'version.cjs': `Object.defineProperty(process.versions, 'node', { value: '${version}' });`,
    'npm.cjs': 'console.log(`CFLAGS="${process.env.CFLAGS}" npm`, ...process.argv.slice(2));',
    'tools/typescript-loader.mjs': '',
    'script.mjs': 'console.log("started");',
  };
  for (const [file, text] of Object.entries(standIns)) writeFileSync(path.join(clone, file), text);
  return spawnSync(process.execPath, ['--require=./version.cjs', 'tools/run.mjs', 'script.mjs'], {
    cwd: clone,
    env: { npm_execpath: path.join(clone, 'npm.cjs'), ...env },
    encoding: 'utf8',
  });
}

test.each(['22.14.0', '23.0.0', '23.6.0', '24.0.0'])(
  'Node %s runs a script with the lockfile’s SQLite driver, installing nothing',
  (version) => {
    expect(runOn(version)).toMatchObject({ status: 0, stdout: 'started\n', stderr: '' });
  },
);

test.each([
  ['23.0.0', expect.stringContaining('Node 23.0.0 lacks Node-API 10. Install')],
  ['23.5.0', expect.stringContaining('Node 23.5.0 lacks Node-API 10. Install')],
  ['23.6.0', null],
  ['23.11.0', null],
])('on Node %s, driverFailure reports whether the SQLite driver can load', (node, failure) => {
  const versions = vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, node });
  onTestFinished(() => versions.mockRestore());
  expect(driverFailure()).toEqual(failure);
});

test.each(['20.18.3', '21.7.3', '22.13.1'])('Node %s is refused', (version) => {
  const stderr = expect.stringContaining(`found ${version}. Install a supported version`);
  expect(runOn(version)).toMatchObject({ status: 1, stdout: '', stderr });
});

test('on Node 20, a clone gets the same SQLite driver as the package, compiled with -O1 unless CFLAGS overrides it', () => {
  const { dependencies } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
  const [older] = dependencies['better-sqlite3'].split(' || ');
  expect(runOn('20.19.0').stderr).toContain(`CFLAGS="-O1 " npm install --no-save better-sqlite3@${older} `);
  expect(runOn('20.19.0', { CFLAGS: '-O3' }).stderr).toContain('CFLAGS="-O1 -O3"');
});

test('each stage of an installation says that it runs and how long it took, and npm is told not to warn', () => {
  expect(runOn('20.19.0').stderr).toMatch(
    /^Installing the SQLite driver.*…\n.* --loglevel=error .*\n {2}done in \d+ s\n$/,
  );
});

test.runIf(existsSync(path.join(ROOT, '.git')))(
  'with core.autocrlf=true, Git checks every file out as it is stored',
  () => {
    const git = (...args: string[]) =>
      spawnSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd: ROOT, encoding: 'latin1' }).stdout;
    const [crlf] = /(?<=^i\/crlf.*\t).*/m.exec(git('ls-files', '--eol', 'test/client'));
    for (const file of ['.ci/run', 'SPEC.md', git('ls-files', 'test/conformance/scenarios').split('\n')[0], crlf])
      expect(git('cat-file', '--filters', `:${file}`), file).toBe(git('cat-file', 'blob', `:${file}`));
  },
);
