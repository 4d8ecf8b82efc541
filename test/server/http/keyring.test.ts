/** The cookies that give a browser its tokens back. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { KEYRING_BYTES } from '#shared/wire/keyring.ts';
import { LiveInstructor } from '../../support/live-class.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';

const SITE = 'https://example.org';
const OTHER_PORT = 'https://example.org:8443';
const TOKEN = 'a-token-that-is-32-letters-long-';
const KEYRING = { 'desk/K7Q4MX': TOKEN, 'desk-note/K7Q4MX': '0 分布式系统' };

let server: LiveServer;
let underPath: LiveServer;

beforeAll(async () => {
  server = await startServer({ origins: [SITE, OTHER_PORT] });
  underPath = await startServer({ base: '/paxos', publicUrl: `${SITE}/paxos` });
});
afterAll(() => Promise.all([server.close(), underPath.close()]));

function post(address: string, body: object, headers: Record<string, string>): Promise<Response> {
  return fetch(address, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...headers },
    body: JSON.stringify(body),
  });
}

const save = (keyring: object, origin = SITE, at = server.origin) =>
  post(`${at}/keyring/save`, { keyring }, { origin });
const pairsIn = (response: Response) => response.headers.getSetCookie().map((line) => line.split(';')[0]);
const attributesIn = (response: Response) =>
  response.headers.getSetCookie().map((line) => line.split('; ').filter((part) => !/^(key|Expires)/.test(part)));

async function restore(pairs: readonly string[], origin = SITE, at = server.origin): Promise<unknown> {
  const response = await post(`${at}/keyring/restore`, {}, { origin, cookie: pairs.join('; ') });
  expect(response.headers.get('cache-control')).toBe('no-store');
  return (await response.json()).keyring;
}

test('a saved keyring comes back from any server at the same address', async () => {
  const pairs = pairsIn(await save(KEYRING));
  const second = await startServer({ publicUrl: SITE });
  expect(await restore(['another=app', ...pairs], SITE, second.origin)).toEqual(KEYRING);
  await second.close();
});

test('the keyring is hidden from scripts and sent only to restore it, and is secure only on HTTPS', async () => {
  const lasting = `Max-Age=${400 * 24 * 60 * 60}`;
  expect(attributesIn(await save(KEYRING, server.origin))).toEqual([
    [lasting, 'Path=/keyring/restore', 'HttpOnly', 'SameSite=Lax'],
    [lasting, 'Path=/', 'SameSite=Lax'],
  ]);
  expect(attributesIn(await save(KEYRING, SITE, `${underPath.origin}/paxos`))).toEqual([
    [lasting, 'Path=/paxos/keyring/restore', 'HttpOnly', 'Secure', 'SameSite=Lax'],
    [lasting, 'Path=/paxos', 'Secure', 'SameSite=Lax'],
  ]);
});

test('sites on one host keep their keyrings apart, whether their ports or their paths differ', async () => {
  const sites = [
    [SITE, server.origin],
    [OTHER_PORT, server.origin],
    [SITE, underPath.origin],
  ];
  const saved = await Promise.all(sites.map((site, i) => save({ desks: `CLASS${i}` }, ...site)));
  const pairs = saved.flatMap(pairsIn);
  expect(await Promise.all(sites.map((site) => restore(pairs, ...site)))).toEqual([
    { desks: 'CLASS0' },
    { desks: 'CLASS1' },
    { desks: 'CLASS2' },
  ]);
});

test('without its own key, or with a damaged cookie, a keyring reveals nothing', async () => {
  const [keyring, key] = pairsIn(await save(KEYRING));
  const [, laterKey] = pairsIn(await save(KEYRING));
  expect(Buffer.from(keyring.split('=')[1], 'base64url').toString()).not.toContain(TOKEN);
  for (const pairs of [
    [],
    [keyring],
    [key],
    [keyring, laterKey],
    [keyring.slice(0, -5), key],
    [keyring, `${key}%`.repeat(2)],
  ])
    expect(await restore(pairs)).toEqual({});
});

test('saving an empty keyring deletes both cookies', async () => {
  const saved = await save(KEYRING);
  const deleted = await save({});
  expect(pairsIn(deleted)).toEqual(pairsIn(saved).map((pair) => pair.replace(/=.*/, '=')));
  expect(attributesIn(deleted)).toEqual(attributesIn(saved).map((attributes) => attributes.slice(1)));
  for (const line of deleted.headers.getSetCookie()) expect(line).toContain('Expires=Thu, 01 Jan 1970');
});

test.each([[{ origin: 'https://other.example.org' }], [{ origin: 'null' }], [{}]])(
  'a request with the headers %j can neither save nor restore',
  async (headers) => {
    const cookie = pairsIn(await save(KEYRING)).join('; ');
    for (const [path, body] of Object.entries({ save: { keyring: {} }, restore: {} })) {
      const response = await post(`${server.origin}/keyring/${path}`, body, { ...headers, cookie });
      expect([response.status, (await response.json()).code, pairsIn(response)]).toEqual([403, 'foreign-page', []]);
    }
  },
);

test('the largest keyring leaves the headers well within nginx’s 4 kB, and a larger one is refused', async () => {
  const ofSize = (bytes: number) => ({ desks: 'x'.repeat(bytes - '{"desks":""}'.length) });
  const largest = await save(ofSize(KEYRING_BYTES));
  expect(pairsIn(largest)).toHaveLength(2);
  expect([...largest.headers].map((header) => `${header.join(': ')}\r\n`).join('').length).toBeLessThan(3800);
  const larger = await save(ofSize(KEYRING_BYTES + 1));
  expect([larger.status, pairsIn(larger)]).toEqual([413, []]);
  expect((await save({ desks: ['K7Q4MX'] })).status).toBe(400);
});

test('the cookies don’t stand in for a token', async () => {
  const instructor = new LiveInstructor(server.origin, 'Ms Wu');
  const code = await instructor.openClass();
  instructor.close();
  const cookie = pairsIn(await save({ [`desk/${code}`]: instructor.token })).join('; ');
  const status = async (token: string) =>
    (await post(`${server.origin}/shares/games`, { code, token }, { origin: SITE, cookie })).status;
  expect([await status(instructor.token), await status(TOKEN)]).toEqual([200, 403]);
});
