/** PUBLIC_URL: how it is read, and what the server does with it. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { encode } from 'uqr';
import { expect, onTestFinished, test } from 'vitest';
import { configFrom } from '#server/config.ts';
import { ownAddressOf } from '#server/system/network-addresses.ts';
import { startMessage } from '#server/start-message.ts';
import { instructorAt } from '../../support/live-class.ts';
import { startServer } from '../../support/live-server.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PUBLIC_URL = 'https://paxos.example.org';
const config = (env) => configFrom({ DATA: ':memory:', ...env }, '/');

test.each([
  [{}, null, ''],
  [{ PUBLIC_URL: ' ', BASE: '/paxos' }, null, '/paxos'],
  [{ PUBLIC_URL: ' HTTPS://Paxos.Example.org:443/ ' }, PUBLIC_URL, ''],
  [{ PUBLIC_URL: 'http://http:8080' }, 'http://http:8080', ''],
  [{ PUBLIC_URL: 'http://10.0.0.7:8080' }, 'http://10.0.0.7:8080', ''],
  [{ PUBLIC_URL: 'http://[fd00::5]:8080/' }, 'http://[fd00::5]:8080', ''],
  [{ PUBLIC_URL: 'https://三军.example' }, 'https://三军.example', ''],
  [{ PUBLIC_URL: `${PUBLIC_URL}/game/` }, `${PUBLIC_URL}/game`, '/game'],
  [{ PUBLIC_URL: `${PUBLIC_URL}/game`, BASE: '/game/' }, `${PUBLIC_URL}/game`, '/game'],
])('%j gives the address %s and the base path "%s"', (env, publicUrl, base) => {
  expect(config(env)).toMatchObject({ publicUrl: publicUrl && new URL(publicUrl).href.replace(/\/$/, ''), base });
});

test.each([
  'paxos.example.org',
  'localhost:3000',
  'https:/example.org',
  'https://',
  'ftp://example.org',
  'https:///x',
  'https://a.org https://b.org',
  'https://a.org,https://b.org',
  '"https://example.org"',
  'https://a"b.org',
  'https://example.org:99999',
  'http://0.0.0.0:3000',
  'https://example.org/?a',
  'https://example.org/#',
  'https://example.org/a b',
  'https://example.org/$&',
  'https://example.org//x',
])('%s is refused with an example or advice', (text) => {
  expect(() => config({ PUBLIC_URL: text })).toThrow(`PUBLIC_URL can't be "${text}". Give`);
});

test.each([
  'https://paxos.example.org',
  'http://paxos.example.org/',
  'HTTPS://paxos.example.org',
  'https:/paxos.example.org',
  'https//paxos.example.org',
  'https://https://paxos.example.org',
])('the address that Compose makes of DOMAIN=%s is refused for its doubled scheme', (domain) => {
  expect(() => config({ PUBLIC_URL: `https://${domain}` })).toThrow(/more than once.* DOMAIN=paxos\.example\.org\.$/);
});

test('an address with a password is refused without repeating it', () => {
  expect(() => config({ PUBLIC_URL: 'https://me:secret@example.org' })).toThrow(/^PUBLIC_URL must not contain[^@]*$/);
});

test.each([
  [PUBLIC_URL, '/game', `Set PUBLIC_URL=${PUBLIC_URL}/game`],
  [`${PUBLIC_URL}/game`, '/', `Set PUBLIC_URL=${PUBLIC_URL},`],
])('PUBLIC_URL=%s is refused with advice when it conflicts with BASE=%s', (url, BASE, advice) => {
  expect(() => config({ PUBLIC_URL: url, BASE })).toThrow(advice);
});

test('a public address turns /metrics off, unless METRICS asks for it', () => {
  const settings = [{}, { PUBLIC_URL }, { PUBLIC_URL, METRICS: 'local' }];
  expect(settings.map((env) => config(env).metrics)).toEqual(['local', 'off', 'local']);
});

test('campus sign-in returns to the public address, and to no other', () => {
  const env = { PUBLIC_URL, OIDC_ISSUER: 'https://login.example.org', OIDC_CLIENT_ID: 'a', OIDC_CLIENT_SECRET: 'b' };
  const provider = (more = {}) => config({ ...env, ...more }).signIn.provider;
  expect(provider().redirectUri.href).toBe(`${PUBLIC_URL}/sign-in`);
  expect(provider({ OIDC_REDIRECT_URI: 'http://localhost:3000/sign-in' })).toContain(`must be ${PUBLIC_URL}/sign-in`);
  expect(provider({ PUBLIC_URL: 'http://example.org' })).toContain('PUBLIC_URL must be an https:// address');
});

test('pages carry the public address, its origin is allowed, and the network addresses stay private', async () => {
  const page = temporaryFolder();
  for (const file of ['index.html', 'page.html']) writeFileSync(path.join(page, file), '<html lang="en">');
  const server = await startServer({ page, publicUrl: PUBLIC_URL, host: '192.0.2.7' });
  onTestFinished(server.close);
  for (const address of ['/', '/desk', '/page.html'])
    expect(await (await fetch(server.origin + address)).text()).toContain(`data-public-url="${PUBLIC_URL}"`);
  const statusFrom = async (origin) =>
    (await fetch(`${server.origin}/socket.io/?EIO=4&transport=polling`, { headers: { origin } })).status;
  expect([await statusFrom(PUBLIC_URL), await statusFrom('http://paxos.example.org')]).toEqual([200, 403]);
  const instructor = instructorAt(server);
  await instructor.openClass();
  expect(instructor.desk.lan).toEqual([]);
});

test.each([
  ['::ffff:192.168.1.5', '::ffff:192.168.1.5', '192.168.1.5'],
  ['192.168.1.9', '192.168.1.5', null],
  ['127.0.0.1', '127.0.0.1', null],
])('for a connection from %s to %s, the machine’s own address is %s', (remoteAddress, localAddress, own) => {
  expect(ownAddressOf({ remoteAddress, localAddress })).toBe(own);
});

/** The rows of dark modules that these lines draw. */
function modulesIn(lines) {
  return lines
    .filter((line) => line !== stripVTControlCharacters(line))
    .map((line) => [...stripVTControlCharacters(line)])
    .flatMap((blocks) => ['▀█', '▄█'].map((dark) => blocks.map((block) => dark.includes(block))));
}

test.each([
  [{}, 'http://192.168.1.5:3000'],
  [{ PUBLIC_URL }, PUBLIC_URL],
])('with %j, a terminal shows the QR code of %s, and a log file doesn’t', (env, address) => {
  const linesFor = (isTerminal) => startMessage(config(env), { port: 3000, isTerminal }, ['192.168.1.5']);
  expect(modulesIn(linesFor(true)).slice(0, -1)).toEqual(encode(address, { border: 2 }).data);
  expect(modulesIn(linesFor(false))).toEqual([]);
  expect(
    linesFor(false)
      .join('\n')
      .match(/https?:\S+/g),
  ).toEqual(['http://localhost:3000', address]);
});

test('a public server that has made its own password says how to print it', () => {
  const warns = (env) =>
    startMessage(config(env), { port: 1, isTerminal: false }).join().includes('three-armies password');
  expect([{}, { PUBLIC_URL }, { PUBLIC_URL, CLASS_PASSWORD: 'x' }].map(warns)).toEqual([false, true, false]);
});
