/** Who may start a class or a rehearsal on a server whose operator has set no password. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { configFrom } from '#server/config.ts';
import { needsOwnPassword } from '#server/socket/class-password.ts';
import { storedPassword } from '#server/store/server-password.ts';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import { eventually } from '../../../../support/eventually.ts';
import { LiveInstructor, studentsAt } from '../../../../support/live-class.ts';
import { startServer } from '../../../../support/live-server.ts';
import { png } from '../../../../support/pictures.ts';

const PROXIED = { 'x-forwarded-for': '203.0.113.9' };

async function serve(options = {}) {
  const { store = memoryStore(Date.now) } = options;
  const server = await startServer({ store, ...options });
  onTestFinished(server.close);

  async function open(request = {}, headers = PROXIED) {
    const owner = new LiveInstructor(server.origin, newToken().slice(0, 8), { headers });
    onTestFinished(() => owner.close());
    return { owner, ...(await owner.request('openClass', { token: newToken(), ...request })) };
  }

  async function upload({ code, token }) {
    const body = JSON.stringify({ code, token, data: png(1).toString('base64') });
    const headers = { 'Content-Type': 'application/json' };
    return (await fetch(`${server.origin}/pictures`, { method: 'POST', headers, body })).json();
  }
  return { server, store, open, upload };
}

test.each([
  [{}, ['outside']],
  [{ PUBLIC_URL: 'https://paxos.example.org' }, ['private-network', 'outside']],
  [{ THREE_ARMIES_IMAGE: '1' }, ['own-address', 'private-network', 'outside']],
])('with the settings %j, a class needs the password from %j', (env, asked) => {
  const sources = ['loopback', 'own-address', 'private-network', 'outside'];
  expect(sources.filter((source) => needsOwnPassword(source, configFrom(env, '/')))).toEqual(asked);
});

test('a class needs the stored password through a proxy, and none from the server’s own machine', async () => {
  const { store, open } = await serve({ publicUrl: 'https://paxos.example.org' });
  expect(await open()).toMatchObject({ code: 'wrong-password' });
  expect(await open({ password: 'a guess' })).toMatchObject({ code: 'wrong-password' });
  expect(await open({ password: await storedPassword(store) })).toMatchObject({ ok: true });
  expect(await open({}, {})).toMatchObject({ ok: true });
});

test('the operator’s password replaces the stored one, and rehearsals need it too', async () => {
  const { store, open, upload } = await serve({ classPassword: 'school' });
  expect(await open({ password: await storedPassword(store) })).toMatchObject({ code: 'wrong-password' });
  expect(await open({ rehearsal: true })).toMatchObject({ code: 'wrong-password' });
  expect(await upload(await open({ rehearsal: true, password: 'school' }))).toMatchObject({ ok: true });
});

test.each([null, 'school'])(
  'spaces around a pasted password are ignored if CLASS_PASSWORD is %j',
  async (classPassword) => {
    const { store, open } = await serve({ classPassword });
    const password = classPassword ?? (await storedPassword(store));
    for (const pasted of [`${password} `, `\u00a0${password}\n`])
      expect(await open({ password: pasted })).toMatchObject({ ok: true });
  },
);

test.each([' open sesame ', ' '])('the spaces in the operator’s password %j count', async (classPassword) => {
  const { open } = await serve({ classPassword });
  expect(await open({ password: classPassword })).toMatchObject({ ok: true });
  expect(await open({ password: classPassword.trim() || undefined })).toMatchObject({ code: 'wrong-password' });
});

test('a rehearsal opens without the stored password, but then stores no pictures', async () => {
  const { store, open, upload } = await serve();
  for (const request of [{}, { password: 'a guess' }])
    expect(await upload(await open({ rehearsal: true, ...request }))).toMatchObject({
      code: 'no-pictures-in-rehearsal',
    });
  const password = await storedPassword(store);
  expect(await upload(await open({ rehearsal: true, password }))).toMatchObject({ ok: true });
});

test('a rehearsal without a password is deleted with its rooms after a day, even if it is open and asks to be kept', async () => {
  vi.useFakeTimers({ toFake: ['setInterval'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  let ahead = 0;
  const wallTime = () => Date.now() + ahead;
  const { server, store, open } = await serve({ store: memoryStore(wallTime), wallTime });
  const real = await open({}, {});
  const { owner, code, token } = await open({ rehearsal: true });
  await Object.assign(owner, { code }).enterClass(token);
  await studentsAt(server, code, 1);
  await owner.rule({ type: 'seat', all: true });
  await owner.teach({ type: 'keep', days: 365 });
  ahead = DAY_MS / 2;
  const later = await open({ rehearsal: true });

  ahead = DAY_MS;
  vi.advanceTimersByTime(60 * 60_000);
  await eventually(() => owner.received.some(({ name }) => name === 'outOfClass'), 'the rehearsal to end');
  expect((await store.idleSince(Infinity)).toSorted()).toEqual(
    [`class/${real.code}`, `class/${later.code}`].toSorted(),
  );
});
