/** A driver that can't be loaded is never mistaken for a bad folder or a damaged backup. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { PATIENCE_MS } from '../../support/patience.ts';
import { folderWith } from '../../support/programs/uploads.ts';
import { CLI } from '../../support/server-process.ts';

test.each([
  ['serve --port 0', "/lib64/libm.so.6: version `GLIBC_2.29' not found", 'newer C or C++ library'],
  ['backup b.db', 'was compiled against NODE_MODULE_VERSION 115.', 'another version of Node'],
  ['restore three-armies.db', 'invalid ELF header', 'does not run on this system'],
])('“%s” explains how to rebuild the SQLite driver when loading it fails with: %s', (command, message, cause) => {
  const mock = `const { dlopen } = process;
    process.dlopen = (...args) => {
      if (args[1].includes('better-sqlite3')) throw new Error(${JSON.stringify(message)});
      return dlopen(...args);
    };`;
  const cwd = folderWith({ 'mock.cjs': mock, 'three-armies.db': '' });
  const args = ['--require', path.join(cwd, 'mock.cjs'), ...CLI, ...command.split(' '), '--data', cwd];
  const env = { ...process.env, HOST: '127.0.0.1' };
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8', timeout: PATIENCE_MS });
  expect([status, stderr]).toEqual([1, expect.stringContaining(cause)]);
  expect(stderr).not.toContain('another folder');

  const [, script, driver] = /npm run (\S+) --prefix "(.*)"/.exec(stderr);
  expect(JSON.parse(readFileSync(path.join(driver, 'package.json'), 'utf8')).scripts[script]).toContain('node-gyp');
});
