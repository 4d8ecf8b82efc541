/** Links that went through mail and chat, as the server sees them. */
import { expect, onTestFinished, test } from 'vitest';
import { newLog } from '#server/system/log.ts';
import { newToken, randomIds } from '#server/system/random-ids.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { eventually } from '../../support/eventually.ts';
import { instructorAt, LiveStudent } from '../../support/live-class.ts';
import { startServer } from '../../support/live-server.ts';

async function start(options) {
  const server = await startServer(options);
  onTestFinished(() => server.close());
  return server;
}

test.each(['', '/paxos'])(
  'under the base path “%s”, a secret after an encoded # is redirected into the fragment, and is never logged',
  async (base) => {
    const lines = [];
    const { origin } = await start({ base, log: newLog('trace', { write: (line) => void lines.push(line) }) });
    const secret = newToken();
    for (const page of [
      '/class/K7Q4MX',
      '/class/K7Q4MX/assignment/1',
      '/desk/K7Q4MX',
      '/desk/K7Q4MX/wall',
      '/replay/shared',
    ]) {
      for (const sign of ['%23', '%2523']) {
        const { headers } = await fetch(`${origin}${base}${page}${sign}${secret}).`, { redirect: 'manual' });
        expect(headers.get('location')).toBe(`${base}${page}#${secret}`);
        expect(headers.get('referrer-policy')).toBe('no-referrer');
      }
    }
    await fetch(`${origin}${base}/class/K7Q4MX%23${secret}`, { method: 'POST' });
    await fetch(`${origin}${base}/class/K7Q4MX/${secret}?link=${secret}`);
    await fetch(`${origin}${base}/last%23${secret}`, { headers: { Referer: `${origin}/desk/K7Q4MX%23${secret}` } });
    await eventually(() => lines.join('').includes('/last'), 'the requests in the log');
    expect(lines.join('')).not.toContain(secret);
  },
);

test('no new secret or game id ends in a character that mail programs drop', () => {
  for (let i = 0; i < 2000; i += 1)
    expect(`${newToken()} ${randomIds.session()}`).toMatch(/^[\w-]{31}[a-z\d] .*[a-z\d]$/i);
});

test('the preview of a personal link names its student and changes nothing', async () => {
  const store = memoryStore(Date.now);
  const server = await start({ store });
  const instructor = instructorAt(server);
  const code = await instructor.openClass();
  await instructor.request('roster', { names: ['Ann Lee', 'Bo Chen'], only: false });
  const phone = new LiveStudent(server.origin, 'phone');
  await phone.attend(code, 'Ann Lee');
  const { links } = await instructor.request('links', {});
  const scanner = new LiveStudent(server.origin, 'scanner');
  const token = newToken();
  const signIn = (secret, more = {}) =>
    scanner.request('signIn', { code, token, by: { kind: 'link', secret }, ...more });
  const preview = (link) => signIn(link, { preview: true });

  const before = await store.lengths([classStream(code)]);
  expect(await Promise.all([...links.map(({ link }) => link), phone.token].map(preview))).toMatchObject([
    { name: 'Ann Lee', in: false },
    { name: 'Bo Chen', in: false },
    { code: 'bad-personal-link' },
  ]);
  expect(await phone.enterClass(code, phone.token)).toMatchObject({ ok: true });
  expect(await store.lengths([classStream(code)])).toEqual(before);

  await signIn(links[1].link);
  expect(await preview(links[1].link)).toMatchObject({ in: true });
});
