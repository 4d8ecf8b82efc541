/** Whether npm's `prepare` script builds. npm really runs, in a folder whose build only reports that it was called. */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../..');

function npmInClone(command: string, env: NodeJS.ProcessEnv): string {
  const clone = temporaryFolder();
  const { scripts } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as { scripts: object };
  const manifest = { name: 'clone', version: '1.0.0', scripts, devDependencies: { vite: '8.0.0' } };
  const packages = { '': manifest, 'node_modules/vite': { version: '8.0.0', dev: true } };
  for (const file of ['tools/prepare.mjs', 'tools/install.mjs', 'tools/progress.mjs'])
    cpSync(path.join(ROOT, file), path.join(clone, file));
  writeFileSync(path.join(clone, 'tools/run.mjs'), 'console.error(`Running ${process.argv[2]}`);');
  writeFileSync(path.join(clone, 'package.json'), JSON.stringify(manifest));
  writeFileSync(path.join(clone, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages }));
  const own = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  const args = [...command.split(' '), '--offline', '--no-audit', '--foreground-scripts'];
  const { status, stderr } = spawnSync('npm', args, { cwd: clone, env: { ...own, ...env }, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
  return stderr;
}

test.each([
  ['ci --omit=dev', {}, /was not built/],
  ['ci', { NODE_ENV: 'production' }, /was not built/],
  ['pack --dry-run', { NODE_ENV: 'production' }, /Running .*build\.ts/],
])('in a clone, npm %s with %o prints the expected output', (command, env, printed) => {
  expect(npmInClone(command, env)).toMatch(printed);
});
