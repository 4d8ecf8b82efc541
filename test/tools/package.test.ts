/** The installed package. The Dockerfile's instructions build, pack and install it in empty folders. */
import { execFileSync, execSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { battleSettings } from '#shared/engine/room/battle.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { LABS } from '#shared/protocols/labs.ts';
import { isBuilt } from '../../tools/build.ts';
import { isInstalled } from '../../tools/programs.ts';
import { deadLinksIn } from '../support/dead-links.ts';
import { build, type Container } from '../support/dockerfile.ts';
import { LivePlayer } from '../support/live-player.ts';
import { endAndRead } from '../support/live-record.ts';
import { secondTab } from '../support/live-return.ts';
import { seatTable } from '../support/live-table.ts';
import { PATIENCE_MS, PATIENT_SERVER } from '../support/patience.ts';
import { newDatabase } from '../support/postgres.ts';
import { isLong } from '../support/seeds.ts';
import { readyAt } from '../support/server-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const BIN = 'node_modules/.bin/three-armies';
const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');

let folder: string;
let container: Container;

/** Copies everything that .dockerignore lets through. */
function copySource(to: string): void {
  const ignored = read('.dockerignore').trim().split('\n');
  cpSync(ROOT, to, { recursive: true, filter: (file) => !ignored.includes(path.relative(ROOT, file)) });
}

/** Reuses this clone's packages, and its build if that is current. */
function copyContext(to: string): void {
  copySource(to);
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(to, 'node_modules'));
  if (isBuilt()) cpSync(path.join(ROOT, 'dist'), path.join(to, 'dist'), { recursive: true });
}

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'three-armies-package-'));
  container = build(path.join(ROOT, 'Dockerfile'), { folder, copyContext });
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

test('the container serves the page and a game, and exits cleanly on SIGTERM', async () => {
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

test('the container does not run as root, and compose.yaml mounts its data folder', () => {
  expect(container.user).toBe('node');
  expect(read('compose.yaml')).toContain(`games:/${path.relative(path.join(folder, 'last'), container.volume)}'`);
});

test('any other user can read the container’s app, but not its data', () => {
  const home = path.dirname(container.volume);
  const isOpen = (file) => (statSync(file).mode & 0o004) !== 0;
  const app = globSync(path.join(home, 'app/**'));
  expect(app.length).toBeGreaterThan(100);
  expect([home, ...app].filter((file) => !isOpen(file))).toEqual([]);
  expect(isOpen(container.volume)).toBe(false);
});

test.runIf(isInstalled('PostgreSQL'))(
  'the container starts with compose.many.yaml’s settings, whose hosts and ports match',
  async () => {
    const said = read('compose.many.yaml');
    const { hostname, username, pathname } = new URL(/DATABASE_URL: (\S+)/.exec(said)?.[1] ?? '');
    expect([hostname, username, pathname]).toEqual(['postgres', 'postgres', '/postgres']);
    for (const service of ['postgres', 'one', 'two', 'three', 'nginx']) expect(said).toMatch(`\n  ${service}:`);
    const [, outside] = /'3000:(\d+)'/.exec(said) ?? [];
    expect(said).toContain(`listen ${outside};`);
    expect(new Set(said.match(/(?<=server \w+:)\d+/g))).toEqual(new Set(read('Dockerfile').match(/(?<=EXPOSE )\d+/g)));

    const [, TRUST_PROXY = ''] = /TRUST_PROXY:-(.+)}/.exec(said) ?? [];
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

test('the package can be published, and installs no other package and no native code', () => {
  expect(JSON.parse(read('package.json'))).not.toHaveProperty('private');
  const cwd = path.join(folder, 'build/build/app/node_modules');
  expect(globSync('*', { cwd })).toEqual(['three-armies']);
  expect(globSync('**/{node_modules,*.node}', { cwd })).toEqual([]);
});

/** `npm install git+file://…`, from a repository that holds the working tree and no build. Returns the executable. */
function installFromGit(): string {
  const repository = path.join(folder, 'repository');
  const project = path.join(folder, 'project');
  copySource(repository);
  const git = (...args: string[]) => execFileSync('git', args, { cwd: repository, stdio: 'pipe' });
  git('init');
  git('add', '.');
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.org', 'commit', '--no-gpg-sign', '-m', 'Test');
  mkdirSync(project);
  execFileSync('npm', ['install', '--prefix', '.', `git+${pathToFileURL(repository).href}`], {
    cwd: project,
    env: { ...process.env, npm_config_allow_git: 'all' },
    stdio: 'pipe',
  });
  return path.join(project, BIN);
}

const fromTarball = (): string => path.join(folder, 'build/build/app', BIN);

/** Runs the installed command in a folder, which is also the user's home folder. */
function commandIn(cwd: string, executable = fromTarball()) {
  const options = { cwd, env: { ...process.env, ...PATIENT_SERVER, HOME: cwd }, encoding: 'utf8' } as const;
  return {
    run: (...args: string[]) => spawnSync(process.execPath, [executable, ...args], options),
    serve: async (...args: string[]) => {
      const server = spawn(process.execPath, [executable, '--host', '127.0.0.1', '--port', '0', ...args], options);
      onTestFinished(() => void server.kill('SIGKILL'));
      return readyAt(server);
    },
  };
}

test.each([['a tarball', fromTarball] as const, ...(isLong ? [['a git URL', installFromGit] as const] : [])])(
  'installed from %s, it serves a lesson, judges its record, backs up, restores and writes a site',
  async (_, install) => {
    const cwd = temporaryFolder();
    const { run, serve } = commandIn(cwd, install());
    const origin = await serve();
    const host = await new LivePlayer(origin, 'host').open(lessonRoomSettings(paxos, oneOfficer, false));
    await host.arrange({ type: 'fill' });
    await host.arrange({ type: 'start' });
    await host.arrange({ type: 'speed', speed: 8 });
    await host.enter(true);
    await host.until(() => host.log.some(({ type }) => type === 'claimed'), 'the bots to reach consensus');
    const { text } = await endAndRead(host);
    host.close();

    writeFileSync(path.join(cwd, 'game.jsonl'), text);
    expect(JSON.parse(run('judge', 'game.jsonl').stdout)).toMatchObject({ outcome: 'consensus' });

    expect(run('backup', 'games.backup')).toMatchObject({ status: 0, stderr: '' });
    expect(run('restore', 'games.backup', '--data', 'restored')).toMatchObject({ status: 0, stderr: '' });
    expect(run('recover', '--list', '--data', 'restored')).toMatchObject({ status: 0, stderr: '' });
    const back = await secondTab(await serve('--data', 'restored'), host, 'host');
    expect(await back.request('record', {})).toMatchObject({ text });
    back.close();

    expect(run('site')).toMatchObject({ status: 0, stderr: '' });
    expect(readFileSync(path.join(cwd, 'site/lessons/one-officer/index.html'), 'utf8')).toContain('../../no-server.js');
    const notices = await (await fetch(`${origin}/licenses.txt`)).text();
    expect(readFileSync(path.join(cwd, 'site/licenses.txt'), 'utf8')).toBe(notices);
    for (const name of ['three-armies', 'svelte', 'socket.io-client', '@noble/hashes']) {
      expect(notices).toMatch(new RegExp(`^${name} [\\d.]+ \\(MIT\\)\\n[^]{0,200}Copyright`, 'm'));
    }
  },
);

test('the packaged bot takes a seat when it is run as its comment says', async () => {
  const origin = await commandIn(temporaryFolder()).serve();
  const host = await new LivePlayer(origin, 'host').open(battleSettings(paxos.outline));
  onTestFinished(() => host.close());
  const cwd = temporaryFolder();
  const source = readFileSync(path.join(folder, 'build/build/app/node_modules/three-armies/examples/bot.ts'), 'utf8');
  writeFileSync(path.join(cwd, /(?<=of your own as )[\w.]+/.exec(source)[0]), source);
  const [install, run] = source.match(/(?<=^ \* {5}).+/gm);
  execSync(install, { cwd, env: { ...process.env, npm_config_prefer_offline: 'true' }, stdio: 'pipe' });
  const [command, ...args] = run.replace('http://localhost:3000', origin).replace('ROOMCODE', host.code).split(' ');
  const bot = spawn(command, args, { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
  onTestFinished(() => void bot.kill());
  await host.until(() => host.room.seats.some(({ name }) => name === 'bot A2'), 'the bot to sit');
});

test('the installed command writes lab starters that fail only for making no progress, and passes a correct program', () => {
  const cwd = temporaryFolder();
  const { run } = commandIn(cwd);
  const next = 'three-armies check acceptor -- node acceptor.mjs';
  expect(run('starter', 'javascript')).toMatchObject({ status: 0, stdout: expect.stringContaining(next) });
  expect(run('starter', 'python').status).toBe(0);
  expect(readFileSync(path.join(cwd, 'LAB.md'), 'utf8')).toBe(read('docs/players/lab.md'));
  expect(run('starter', 'raft', 'javascript').status).toBe(0);

  const check = (role: string, file: string) => {
    const { status, stdout } = run('check', role, '--json', '--', process.execPath, file);
    return { status, ...JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '') };
  };
  for (const role of isLong ? ['acceptor', 'proposer', 'raft'] : ['acceptor', 'raft']) {
    expect(check(role, `${role}.mjs`)).toMatchObject({ status: 1, passed: false, rules: [] });
  }
  cpSync(path.join(ROOT, 'test/support/programs/paxos.mjs'), path.join(cwd, 'paxos.mjs'));
  expect(check('acceptor', 'paxos.mjs')).toMatchObject({ status: 0, passed: true });
});

test('a server and a site offer the same package, which npm installs without a network for the lab', async () => {
  const cwd = temporaryFolder();
  const { run, serve } = commandIn(cwd);
  const download = Buffer.from(await (await fetch(`${await serve()}/three-armies.tgz`)).arrayBuffer());
  expect(run('site').status).toBe(0);
  expect(download.equals(readFileSync(path.join(cwd, 'site/three-armies.tgz')))).toBe(true);
  expect(readFileSync(path.join(cwd, 'site/offline.js'), 'utf8')).not.toContain('.tgz');

  const [, install] = /^npm (install --global .+)$/m.exec(read('docs/players/lab.md'));
  const flags = ['--prefix', path.join(cwd, 'global'), '--offline', '--cache', path.join(cwd, 'cache')];
  execFileSync('npm', [...install.split(' '), ...flags], { cwd: path.join(cwd, 'site'), stdio: 'pipe' });
  const executable = path.join(cwd, 'global/bin/three-armies');
  const student = commandIn(cwd, executable);
  for (const { name } of LABS) {
    for (const language of ['python', 'javascript'])
      expect(student.run('starter', name, language)).toMatchObject({ status: 0, stderr: '' });
  }
  expect(student.run('check', 'acceptor', '--', process.execPath, 'acceptor.mjs')).toMatchObject({
    status: 1,
    stderr: '',
  });

  const args = [executable, 'check', 'raft', '--open', '--', process.execPath, 'raft.mjs'];
  const check = spawn(process.execPath, args, { cwd, env: { ...process.env, BROWSER: 'none' } });
  onTestFinished(() => void check.kill('SIGKILL'));
  let printed = '';
  check.stderr.on('data', (chunk) => (printed += String(chunk)));
  await expect.poll(() => printed, { timeout: PATIENCE_MS }).toContain('Press Ctrl+C');
  const [address] = /http:\S+/.exec(printed);
  expect(await (await fetch(address)).text()).toContain('<script type="module"');
  expect(await (await fetch(new URL('record.jsonl', address))).text()).toContain('three-armies-raft-lab');

  rmSync(path.join(cwd, 'global/lib/node_modules/three-armies/docs/players/raft-lab.md'));
  expect(student.run('starter', 'raft', 'python').stderr).toContain('This installation lacks docs/players/raft-lab.md');
});

test('the installed package has the changelog, and its manual has no dead links', () => {
  const installed = path.join(folder, 'last/home/node/app/node_modules/three-armies');
  expect(readdirSync(installed)).toContain('CHANGELOG.md');
  expect(deadLinksIn(installed)).toEqual([]);
});

test('the students’ package and the starters’ handouts have no dead links', () => {
  const cwd = temporaryFolder();
  expect(commandIn(cwd).run('site').status).toBe(0);
  execFileSync('tar', ['xzf', 'site/three-armies.tgz'], { cwd });
  expect(deadLinksIn(path.join(cwd, 'package'))).toEqual([]);

  const executable = path.join(cwd, 'package/dist/server/three-armies.js');
  const [, settings] = /See (.+\.md)$/m.exec(commandIn(cwd, executable).run('--help').stdout);
  expect(readFileSync(settings, 'utf8')).toContain('A PostgreSQL URL');
  for (const { name } of LABS) {
    const starter = temporaryFolder();
    expect(commandIn(starter, executable).run('starter', name, 'python').status).toBe(0);
    expect(deadLinksIn(starter)).toEqual([]);
  }
});

test('the site command refuses a folder with other files, and updates its own without deleting what was added', () => {
  const cwd = temporaryFolder();
  const { run } = commandIn(cwd);
  mkdirSync(path.join(cwd, 'www/.git'), { recursive: true });
  expect(run('site', 'www').status).toBe(0);
  expect(run('site', '.')).toMatchObject({ status: 1, stderr: expect.stringContaining('contains other files') });
  expect(readdirSync(cwd)).toEqual(['www']);

  for (const name of ['CNAME', 'assets/outdated.js']) writeFileSync(path.join(cwd, 'www', name), '');
  expect(run('site', 'www').status).toBe(0);
  expect(readdirSync(path.join(cwd, 'www'))).toEqual(expect.arrayContaining(['.git', 'CNAME', 'index.html']));
  expect(readdirSync(path.join(cwd, 'www/assets'))).not.toContain('outdated.js');
});

test.each([
  [['--version'], 0, /^\d+\.\d+\.\d+\n$/],
  [
    ['--help'],
    0,
    /--port NUMBER .*3000[^]*--data FOLDER .*three-armies\)[^]*judge[^]*backup[^]*restore[^]*lms[^]*site/,
  ],
  [['judge', '--help'], 0, /^usage: three-armies judge [^]*--timeline/],
  [['backup', '--help'], 0, /^usage: three-armies backup FILE [^]*--data FOLDER/],
  [['restore', '-h'], 0, /^usage: three-armies restore FILE [^]*--data FOLDER/],
  [['site', '--help'], 0, /^usage: three-armies site \[FOLDER\]/],
  [['starter'], 2, /^Name a language\. Use python or javascript\.\nusage: /],
  [['--port', 'nowhere'], 1, /0 to 65535.*"nowhere"/],
  [['--data='], 1, /^DATA is empty\. /],
  [['--data'], 2, /^--data needs a value\.\n/],
  [['--data', '--port', '80'], 2, /^--data needs a value\.\n/],
  [['--prot', '80'], 2, /^Unknown option "--prot"\.\n/],
  [['bakcup'], 2, /^Unexpected argument "bakcup"\. The command comes first, and --help lists the commands/],
  [['--data', 'a', 'backup', 'b'], 2, /^Unexpected argument "backup"\. The command comes first/],
  [['serve', '--version'], 0, /^\d+\.\d+\.\d+\n$/],
  [['help'], 0, /^usage: three-armies \[--port/],
  [['help', 'site'], 0, /^usage: three-armies site /],
  [['judge', '--timeline=yes', 'a'], 2, /^--timeline takes no value\.\n/],
  [['backup', 'a', 'b'], 2, /^Name exactly one backup file\.\nusage: /],
  [['restore', 'a', '--data', ':memory:'], 1, /^--data is ":memory:"/],
  [['site', 'a', 'b'], 2, /^Name one folder\.\nusage: /],
])('three-armies %j exits with %i and leaves no files', (args, code, words) => {
  const cwd = temporaryFolder();
  const { status, stdout, stderr } = commandIn(cwd).run(...args);
  expect(status === 0 ? stdout : stderr).toMatch(words);
  expect([status, readdirSync(cwd)]).toEqual([code, []]);
});
