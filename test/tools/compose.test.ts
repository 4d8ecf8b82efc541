/** The manual's one recipe for Docker Compose, and what Compose makes of it in a fresh shell. None of this needs Docker's engine. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { ROOT } from '../../tools/command.ts';
import { isInstalled } from '../../tools/programs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const read = (file) => readFileSync(path.join(ROOT, file), 'utf8');
const COMPOSE_FILES = globSync('compose*.yaml', { cwd: ROOT });
/** The changelog also describes the recipes of earlier releases. */
const PAGES = globSync(['*.md', 'docs/**/*.md', ...COMPOSE_FILES], { cwd: ROOT, exclude: ['CHANGELOG.md'] });
const findInManual = (pattern) =>
  PAGES.flatMap((page) => [...read(page).matchAll(pattern)].map(([text]) => [page, text]));

/** The variables in the manual's tables of settings, and those in its recipes for sign-in. */
const SETTINGS = new Set(
  ['docs/reference/configuration.md', 'docs/hosting/sign-in.md'].flatMap((page) =>
    read(page).match(/(?<=^\| (`\w+`, )?`|export |set `)[A-Z_]{4,}/gm),
  ),
);
const PASSED_ON = [...SETTINGS].filter((name) => !['PORT', 'HOST', 'DATA'].includes(name));

test('no documented Compose command depends on an option or a variable that the next one would lack', () => {
  const blocks = findInManual(/```sh\n[^`]*docker[ -]compose[^`]*```/g);
  expect(blocks.length).toBeGreaterThan(0);
  expect(blocks.filter(([, block]) => block.includes('export '))).toEqual([]);
  expect(findInManual(/\w=\S* +(sudo )?docker[ -]compose.*|docker[ -]compose\s+-.*/g)).toEqual([]);
});

test('every service that a documented command names is in a Compose file', () => {
  const services = COMPOSE_FILES.flatMap((file) => Object.keys(parse(read(file)).services));
  const named = findInManual(/(?<=docker compose (exec|run|cp|stop|restart)( -\S+)* )\w[\w-]*/g);
  expect(named.length).toBeGreaterThan(0);
  expect(named.filter(([, service]) => !services.includes(service))).toEqual([]);
});

test('every file that a Compose file mounts exists', () => {
  const mounted = COMPOSE_FILES.flatMap((file) => read(file).match(/(?<=')\.\/[^:']+(?=:)/g) ?? []);
  expect(mounted.length).toBeGreaterThan(0);
  expect(mounted.filter((file) => !existsSync(path.join(ROOT, file)))).toEqual([]);
});

test('neither Git nor the image takes the secrets in .env', () => {
  expect(read('.gitignore').split('\n')).toContain('.env');
  expect(read('.dockerignore').split('\n')).toContain('.env');
});

/** Runs `docker-compose config` in a clone that has this `.env`, or none. */
function compose(dotEnv, options = [], env = {}) {
  const clone = temporaryFolder();
  cpSync(path.join(ROOT, 'deploy'), path.join(clone, 'deploy'), { recursive: true });
  // Debian 12 has Compose 1, which doesn't know the inline configuration that compose.many.yaml gives nginx.
  for (const file of COMPOSE_FILES)
    writeFileSync(path.join(clone, file), read(file).replace(/content: \|[^]*/, 'file: nginx.conf\n'));
  if (dotEnv !== null) writeFileSync(path.join(clone, '.env'), dotEnv);
  return spawnSync('docker-compose', [...options, 'config'], {
    cwd: clone,
    env: { PATH: process.env.PATH, ...env },
    encoding: 'utf8',
  });
}

function servicesOf({ status, stdout, stderr }) {
  expect(status, stderr).toBe(0);
  // Compose doubles every dollar sign in its output.
  return parse(stdout.replaceAll('$$', () => '$')).services;
}

const settingsOf = ({ environment }) => Object.fromEntries(Object.entries(environment).filter(([, is]) => is !== null));
const portsOf = (services) =>
  Object.entries(services).flatMap(([name, { ports = [] }]) => ports.map(({ published }) => `${name}:${published}`));
/** Compose 1 prints a volume as one string. */
const volumesOf = ({ volumes }) =>
  volumes.map((one) => (one.source ? `${one.source}:${one.target}` : one.replace(/:r[ow]$/, '')));

describe.runIf(isInstalled('Compose'))('in a fresh shell', () => {
  const HTTPS = { PUBLIC_URL: 'https://paxos.example.org', TRUST_PROXY: '1' };

  test('the .env of deployment.md gives a server with a password, which only Caddy can reach', () => {
    const [dotEnv] = /(?<=```sh\n)COMPOSE_FILE=[^`]*/.exec(read('docs/hosting/deployment.md'));
    const [CLASS_PASSWORD] = /(?<=CLASS_PASSWORD=').*(?=')/.exec(dotEnv);
    const services = servicesOf(compose(dotEnv));
    expect(portsOf(services)).toEqual(['caddy:80', 'caddy:443']);
    expect(settingsOf(services.caddy)).toEqual({ DOMAIN: 'paxos.example.org' });
    expect(settingsOf(services['three-armies'])).toEqual({ ...HTTPS, CLASS_PASSWORD });
    expect(volumesOf(services['three-armies'])).toEqual(['games:/home/node/games']);
  });

  const setups = read('docs/hosting/deployment.md')
    .match(/(?<=^\| )`COMPOSE_FILE=.*/gm)
    .map((row) => row.replaceAll('`', '').split(/ ?\| ?/));

  test.each(setups)(
    'with %s, every server gets every documented setting from .env, even with Windows line endings',
    (choice, _, ports, fixed) => {
      const value = 'pa$s #word "1"';
      const lines = [choice, 'DOMAIN=paxos.example.org', ...PASSED_ON.map((name) => `${name}='${value}'`)];
      const services = servicesOf(compose([...lines, 'PORT=1', 'HOST=a', 'DATA=b', ''].join('\r\n')));
      expect(portsOf(services).map((port) => port.split(':')[1])).toEqual(ports.split(' and '));
      const expected = PASSED_ON.map((name) => [
        name,
        fixed.split(', ').includes(name) ? expect.not.stringContaining(value) : value,
      ]);
      const servers = Object.values(services).filter((service) => 'build' in service);
      expect(servers.length).toBeGreaterThan(0);
      for (const server of servers) expect(server.environment).toEqual(Object.fromEntries(expected));
    },
  );

  test('HTTPS without a domain is refused', () => {
    expect(compose('COMPOSE_FILE=compose.https.yaml\n').stderr).toContain('Set DOMAIN in .env');
  });

  test('the commands of 0.9.0, without a .env, give the settings, ports and volumes that they gave then', () => {
    const plain = servicesOf(compose(null));
    expect(settingsOf(plain['three-armies'])).toEqual({});
    expect(portsOf(plain)).toEqual(['three-armies:3000']);
    expect(volumesOf(plain['three-armies'])).toContain('games:/home/node/games');

    const exported = { DOMAIN: 'paxos.example.org', CLASS_PASSWORD: 'secret' };
    const https = servicesOf(compose(null, ['-f', 'compose.https.yaml'], exported));
    expect(settingsOf(https['three-armies'])).toEqual({ ...HTTPS, CLASS_PASSWORD: 'secret' });

    const many = servicesOf(compose(null, ['-f', 'compose.many.yaml']));
    expect(settingsOf(many.one)).toEqual({ DATABASE_URL: 'postgresql://postgres@postgres/postgres', TRUST_PROXY: '1' });
    expect(volumesOf(many.postgres)).toEqual(['postgres:/var/lib/postgresql/data']);
  });

  test.each([
    ['', 'postgres:17'],
    ['POSTGRES_VERSION=19', 'postgres:19'],
  ])('with "%s" in .env, the database is %s, and has its files at the top of its volume', (line, image) => {
    const { postgres } = servicesOf(compose(`COMPOSE_FILE=compose.many.yaml\n${line}\n`));
    expect(postgres.image).toBe(image);
    expect(volumesOf(postgres)).toEqual([`postgres:${postgres.environment.PGDATA}`]);
  });

  /** Runs the command of compose.yaml. A folder stands in for Caddy's volume, and a script that prints its arguments for Node. */
  function startPlainServer(dotEnv, hasServedHttps) {
    const server = servicesOf(compose(dotEnv))['three-armies'];
    const [, mount] = volumesOf(server)
      .find((volume) => volume.startsWith('certificates:'))
      .split(':');
    const folder = temporaryFolder();
    if (hasServedHttps) mkdirSync(path.join(folder, 'caddy'));
    writeFileSync(path.join(folder, 'node'), '#!/bin/sh\necho node "$@"\n', { mode: 0o755 });
    const [shell, ...args] = server.command.map((word) => word.replace(mount, folder));
    return spawnSync(shell, args, { env: { PATH: folder + path.delimiter + process.env.PATH }, encoding: 'utf8' });
  }

  test('without a .env, a server that was set up with HTTPS refuses to come back on an open port', () => {
    expect(parse(read('compose.https.yaml')).services.caddy.volumes).toContain('certificates:/data');
    const refusal = { status: 1, stdout: '', stderr: expect.stringContaining('Create .env') };
    expect(startPlainServer(null, true)).toMatchObject(refusal);
  });

  test.each([
    ['has never served HTTPS', null, false],
    ['chooses compose.yaml after serving HTTPS', 'COMPOSE_FILE=compose.yaml\n', true],
  ])('a clone that %s runs the Dockerfile’s command', (_, dotEnv, hasServedHttps) => {
    const command = JSON.parse(/^CMD (.*)/m.exec(read('Dockerfile'))[1]).join(' ');
    expect(startPlainServer(dotEnv, hasServedHttps)).toMatchObject({ status: 0, stdout: `${command}\n` });
  });
});
