/** The package as people get it: built, packed and installed by the lines of the Dockerfile, in folders that are empty before. */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isBuilt } from '../../tools/build.ts';
import { hasPostgres } from '../../tools/local-postgres.ts';
import { build, type Container } from '../support/dockerfile.ts';
import { seatTable } from '../support/live-table.ts';
import { PATIENT_SERVER } from '../support/patience.ts';
import { newDatabase } from '../support/postgres.ts';
import { readyAt } from '../support/server-process.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');

let folder: string;
let container: Container;

/** What .dockerignore lets through. The packages are there as from a run before, and so is the build, unless it is old. */
function copyContext(to: string): void {
  const left = read('.dockerignore').trim().split('\n');
  cpSync(ROOT, to, { recursive: true, filter: (file) => !left.includes(path.relative(ROOT, file)) });
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(to, 'node_modules'));
  if (isBuilt()) cpSync(path.join(ROOT, 'dist'), path.join(to, 'dist'), { recursive: true });
}

/** Node 20 gets a driver whose binary is fetched from elsewhere, or compiled for a minute. Here it is the one that we have. */
function givenDriver(): Readonly<Record<string, string>> {
  const driver = path.join(ROOT, 'node_modules/better-sqlite3');
  const { version } = JSON.parse(readFileSync(path.join(driver, 'package.json'), 'utf8')) as { version: string };
  const { platform, arch, versions } = process;
  const name = `better-sqlite3-v${version}-node-v${versions.modules}-${platform}-${arch}.tar.gz`;
  const binaries = path.join(folder, 'binaries');
  mkdirSync(binaries);
  spawnSync('tar', ['czf', path.join(binaries, name), '-C', driver, 'build/Release/better_sqlite3.node']);
  return { npm_config_better_sqlite3_local_prebuilds: binaries };
}

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'three-armies-package-'));
  container = build(path.join(ROOT, 'Dockerfile'), { folder, copyContext, env: givenDriver() });
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

test('it serves the page, a game is played, and SIGTERM ends it in good order', async () => {
  const server = container.start('CMD', { ...PATIENT_SERVER, HOST: '127.0.0.1', PORT: '0' });
  const origin = await readyAt(server);
  const page = await fetch(origin);
  expect(await page.text()).toContain('<script type="module"');
  const table = await seatTable({ origin });
  expect(await table.at('A1').act({ type: 'order', value: '06:00' })).toMatchObject({ ok: true });
  table.close();

  const { port } = new URL(origin);
  expect(await once(container.start('HEALTHCHECK', { PORT: port }), 'exit')).toEqual([0, null]);
  server.kill('SIGTERM');
  expect(await once(server, 'exit')).toEqual([0, null]);
  expect(await once(container.start('HEALTHCHECK', { PORT: port }), 'exit')).toEqual([1, null]);
  expect(readdirSync(container.volume)).toContain('three-armies.db');
});

test('its process is not root, and compose.yaml keeps the very folder of the games', () => {
  expect(container.user).toBe('node');
  expect(read('compose.yaml')).toContain(`games:/${path.relative(path.join(folder, 'last'), container.volume)}'`);
});

test.runIf(hasPostgres)(
  'compose.many.yaml starts it with what it knows, where PostgreSQL and nginx look for it',
  async () => {
    const said = read('compose.many.yaml');
    const { hostname, username, pathname } = new URL(/DATABASE_URL: (\S+)/.exec(said)?.[1] ?? '');
    expect([hostname, username, pathname]).toEqual(['postgres', 'postgres', '/postgres']);
    for (const service of ['postgres', 'one', 'two', 'three', 'nginx']) expect(said).toMatch(`\n  ${service}:`);
    const [, outside] = /'3000:(\d+)'/.exec(said) ?? [];
    expect(said).toContain(`listen ${outside};`);
    expect(new Set(said.match(/(?<=server \w+:)\d+/g))).toEqual(new Set(read('Dockerfile').match(/(?<=EXPOSE )\d+/g)));

    const [, TRUST_PROXY = ''] = /TRUST_PROXY: '(.+)'/.exec(said) ?? [];
    const before = readdirSync(container.volume);
    const server = container.start('CMD', {
      HOST: '127.0.0.1',
      PORT: '0',
      TRUST_PROXY,
      DATABASE_URL: await newDatabase(),
      ...PATIENT_SERVER,
    });
    const origin = await readyAt(server);
    expect((await fetch(`${origin}/readyz`)).status).toBe(200);
    server.kill('SIGTERM');
    expect(await once(server, 'exit')).toEqual([0, null]);
    expect(readdirSync(container.volume)).toEqual(before);
  },
);

test('only the driver of the database is a package of its own', () => {
  const { dependencies } = JSON.parse(read('package.json')) as { dependencies: object };
  expect(Object.keys(dependencies)).toEqual(['better-sqlite3']);
});

test.each([
  [['--version'], 0, /^\d+\.\d+\.\d+\n$/],
  [['--help'], 0, /--port NUMBER .* 3000 if left out\n[^]*--data FOLDER .*three-armies if left out\n/],
  [['--port', 'nowhere'], 1, /^The port must be a number from 0 to 65535, not "nowhere"\.\n$/],
  [['--data='], 1, /^DATA is empty\. /],
  [['--data'], 2, /^--data needs a value\.\n/],
  [['--prot', '80'], 2, /^There is no option "--prot"\.\n/],
  [['80'], 2, /^There is no option "80"\.\n/],
])('three-armies %j ends with %i and says so', (args, code, words) => {
  const command = path.join(folder, 'build/build/app/node_modules/.bin/three-armies');
  const { status, stdout, stderr } = spawnSync(process.execPath, [command, ...args], { encoding: 'utf8' });
  expect(status === 0 ? stdout : stderr).toMatch(words);
  expect(status).toBe(code);
});
