/** What a script does first in a clone. A stand-in for npm reports how it was called. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../..');

const REPORTING_NPM = 'console.log("npm", ...process.argv.slice(2));';

/** The clone has exactly the locked packages, or none if it is fresh. */
function runOn(version: string, env: NodeJS.ProcessEnv = {}, { isFresh = false, npm = REPORTING_NPM, args = [] } = {}) {
  const clone = temporaryFolder();
  for (const file of [
    'tools/run.mjs',
    'tools/install.mjs',
    'tools/progress.mjs',
    'server/system/node-version.mjs',
    'package-lock.json',
  ])
    cpSync(path.join(ROOT, file), path.join(clone, file));
  if (!isFresh) cpSync(path.join(ROOT, 'package-lock.json'), path.join(clone, 'node_modules/.package-lock.json'));
  const standIns = {
    'version.cjs': `Object.defineProperty(process.versions, 'node', { value: '${version}' });`,
    'npm-cli.js': npm,
    'script.mjs': 'console.log("started", ...process.argv.slice(2));',
  };
  for (const [file, text] of Object.entries(standIns)) writeFileSync(path.join(clone, file), text);
  return spawnSync(
    process.execPath,
    [`--require=${path.join(clone, 'version.cjs')}`, 'tools/run.mjs', 'script.mjs', ...args],
    {
      cwd: clone,
      env: { npm_execpath: path.join(clone, 'npm-cli.js'), ...env },
      encoding: 'utf8',
    },
  );
}

test.each(['26.0.0', '27.1.0'])('Node %s runs a script, and installs nothing if the packages are there', (version) => {
  expect(runOn(version)).toMatchObject({ status: 0, stdout: 'started\n', stderr: '' });
});

test.each(['8.17.0', '20.19.0', '25.9.0'])('Node %s is refused', (version) => {
  const stderr = expect.stringContaining(`found ${version}. Install a supported version`);
  expect(runOn(version)).toMatchObject({ status: 1, stdout: '', stderr });
});

test('a Node without type stripping is refused before anything is installed', () => {
  const stderr = expect.stringMatching(/^This Node cannot run TypeScript.*nodejs\.org.*\n$/);
  const run = runOn('26.0.0', { NODE_OPTIONS: '--no-strip-types' }, { isFresh: true });
  expect(run).toMatchObject({ status: 1, stdout: '', stderr });
});

test('no npm script runs TypeScript before its Node has been checked', () => {
  const { scripts } = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
  expect(Object.values(scripts).filter((script) => /^node \S+\.ts\b/.test(script))).toEqual([]);
});

test('an installation says that it runs and how long it took, and npm is told not to warn', () => {
  expect(runOn('26.0.0', {}, { isFresh: true }).stderr).toMatch(
    /^Installing packages…\n.* --loglevel=error .*\n {2}done in \d+ s\n$/,
  );
});

test.each(['pnpm/bin/pnpm.cjs', 'pnpm/pnpm', 'yarn/bin/yarn.js', 'bun/bin/bun.exe'])(
  'a script that %s has started installs its packages with the npm on the PATH',
  (manager) => {
    const PATH = temporaryFolder();
    writeFileSync(path.join(PATH, 'npm'), '#!/bin/sh\necho npm "$@"\n', { mode: 0o755 });
    const run = runOn('26.0.0', { npm_execpath: `/opt/${manager}`, PATH }, { isFresh: true });
    expect(run).toMatchObject({ status: 0, stdout: 'started\n', stderr: expect.stringContaining('\nnpm ci ') });
  },
);

test('without npm, another package manager’s user is told to install it', () => {
  const run = runOn('26.0.0', { npm_execpath: '/opt/pnpm/pnpm', PATH: temporaryFolder() }, { isFresh: true });
  expect(run).toMatchObject({ status: 1, stderr: expect.stringContaining('Install npm, and run: npm start') });
});

test('pnpm leaves the packages to npm, and Yarn 2 or later says to use npm', () => {
  const settingsIn = (file: string) => parse(readFileSync(path.join(ROOT, file), 'utf8'));
  expect(settingsIn('pnpm-workspace.yaml').verifyDepsBeforeRun).toBe(false);
  const plugin = spawnSync(process.execPath, settingsIn('.yarnrc.yml').plugins, { cwd: ROOT, encoding: 'utf8' });
  expect(plugin).toMatchObject({ status: 1, stderr: expect.stringContaining('run: npm start') });
});

test.each([
  ['-- --port 8080', '--port 8080'],
  ['-- acceptor -- python3 a.py', 'acceptor -- python3 a.py'],
  ['acceptor -- python3 a.py', 'acceptor -- python3 a.py'],
])('a script that pnpm starts with "%s" gets "%s"', (typed, passed) => {
  expect(runOn('26.0.0', {}, { args: typed.split(' ') }).stdout).toBe(`started ${passed}\n`);
});

test.each([
  ['an unreachable registry', 'npm error code ECONNREFUSED', ['your network']],
  ['a failed lookup', 'npm error code EAI_AGAIN', ['your network']],
  ['a proxy’s refusal', 'npm error code E407', ['your network']],
  ['a proxy’s certificate', 'npm error code SELF_SIGNED_CERT_IN_CHAIN', ['your network']],
  ['a full disk', 'npm error code ENOSPC', []],
  ['a read-only folder', 'npm error code EACCES', []],
])('after %s, npm’s error is followed only by advice that fits', (_, error, advice) => {
  const npm = `console.error(${JSON.stringify(error)}); process.exitCode = 1;`;
  const { status, stderr } = runOn('26.0.0', {}, { isFresh: true, npm });
  expect(status).toBe(1);
  expect(stderr).toContain(error);
  expect(stderr.match(/your network/g) ?? []).toEqual(advice);
});

test.runIf(existsSync(path.join(ROOT, '.git')))(
  'with core.autocrlf=true, Git checks every file out as it is stored',
  () => {
    const git = (...args: string[]) =>
      spawnSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd: ROOT, encoding: 'latin1' }).stdout;
    const [crlf] = /(?<=^i\/crlf.*\t).*/m.exec(git('ls-files', '--eol', 'test/client'));
    for (const file of ['.ci/run', 'docs/SPEC.md', git('ls-files', 'test/conformance/scenarios').split('\n')[0], crlf])
      expect(git('cat-file', '--filters', `:${file}`), file).toBe(git('cat-file', 'blob', `:${file}`));
  },
);
