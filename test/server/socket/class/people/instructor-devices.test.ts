/** An instructor on several devices: the passphrase adds one, and a new passphrase or link signs others out. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { hashToken, newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { LiveInstructor, studentsAt } from '../../../../support/live-class.ts';
import { startServer } from '../../../../support/live-server.ts';

const passphrase = 'three blue armies';

let store, server, laptop, code, room;

const device = (at = server) => Object.assign(new LiveInstructor(at.origin, 'device'), { code });
const enterRoom = (who, token = who.token) =>
  who.request('enter', { code: room, token, session: null, have: 0, beside: true });
const dismissals = (who) => who.received.filter(({ name }) => name.startsWith('out')).map(({ name }) => name);

async function withPassphrase(phone = device()) {
  const token = newToken();
  expect(await phone.request('recover', { code, passphrase, token })).toEqual({ ok: true });
  expect(await phone.enterClass(token)).toMatchObject({ class: { role: 'instructor' } });
  return phone;
}

const changePassphrase = async (who) =>
  expect(await who.request('passphrase', { passphrase: 'some other words' })).toEqual({ ok: true });

/** For each token, whether it opens the class. It must open the room just the same. */
async function opens(...tokens) {
  const opened = [];
  for (const token of tokens) {
    const { ok } = await device().enterClass(token);
    expect(await enterRoom(device(), token)).toMatchObject({ ok });
    opened.push(ok);
  }
  return opened;
}

/** Restarts the server, and meanwhile adds these events to the class's log. */
async function restart(...events) {
  await server.close();
  const stream = classStream(code);
  const after = (await store.lengths([stream])).get(stream);
  const lines = events.map((event) => JSON.stringify(event));
  if (lines.length > 0) await store.commit([{ stream, after, lines, commands: [] }]);
  server = await startServer({ store });
}

beforeEach(async () => {
  store = memoryStore(Date.now);
  server = await startServer({ store });
  laptop = device();
  code = await laptop.openClass(undefined, passphrase);
  const [student] = await studentsAt(server, code, 1);
  await laptop.rule({ type: 'seat', all: false });
  await student.enterRoom();
  room = student.code;
  await enterRoom(laptop);
});
afterEach(() => server.close());

test('signing in on a phone with the passphrase keeps the laptop signed in, and lets the phone host the rooms too', async () => {
  const phone = await withPassphrase();
  await phone.begin(room);
  await phone.rule({ type: 'lock', on: true });
  await laptop.until(() => laptop.desk.locked && laptop.room?.phase === 'playing', 'what the phone did');
  expect(dismissals(laptop)).toEqual([]);

  const offer = await fetch(`${server.origin}/shares/offer`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ code: room, token: phone.token, session: laptop.room.game.session }),
  });
  expect(await offer.json()).toMatchObject({ ok: true });
});

test('a new passphrase closes the open class and room of a device that the old one let in', async () => {
  const phone = await withPassphrase();
  await enterRoom(phone);
  await changePassphrase(laptop);
  await phone.until(() => dismissals(phone).length === 2, 'being signed out');
  expect(await phone.request('gradebook', {})).toMatchObject({ code: 'not-entered' });
  expect(await phone.request('record', { room })).toMatchObject({ code: 'not-entered' });
  expect(dismissals(laptop)).toEqual([]);
});

test('a new passphrase keeps the instructor link and its sender, and signs the others out for good', async () => {
  const phone = await withPassphrase();
  const tablet = await withPassphrase();
  await changePassphrase(phone);
  expect(dismissals(phone)).toEqual([]);
  expect(await opens(laptop.token, phone.token, tablet.token)).toEqual([true, true, false]);
  await restart();
  expect(await opens(laptop.token, phone.token, tablet.token)).toEqual([true, true, false]);
});

test('a device that stayed in by changing the passphrase is signed out by the next change', async () => {
  const phone = await withPassphrase();
  await changePassphrase(phone);
  await changePassphrase(laptop);
  expect(await opens(laptop.token, phone.token)).toEqual([true, false]);
});

test('a new passphrase ends a link that was replaced from a device that the old one let in', async () => {
  const stolen = newToken();
  await (await withPassphrase()).request('relink', { token: stolen });
  const owner = await withPassphrase();
  await enterRoom(owner);
  await changePassphrase(owner);
  await restart();
  expect(await opens(owner.token, stolen)).toEqual([true, false]);
});

test('a new passphrase keeps a link that was replaced from the device that had the old link', async () => {
  const link = newToken();
  await laptop.request('relink', { token: link });
  await changePassphrase(await withPassphrase());
  expect(await opens(link)).toEqual([true]);
});

test.each([
  ['0.10.0', 'link-added'],
  ['0.4.0', 'relinked'],
])('a device that the passphrase let in under %s stays in until the passphrase changes', async (_, type) => {
  const token = newToken();
  await restart({ type, link: hashToken(token) });
  expect(await opens(token)).toEqual([true]);
  const owner = await withPassphrase();
  await changePassphrase(owner);
  expect(await opens(owner.token, token)).toEqual([true, false]);
});

test('the old passphrase lets nobody in if it is changed while it is being checked', async () => {
  const phone = device();
  await phone.request('look', { code });
  const token = newToken();
  await Promise.all([changePassphrase(laptop), phone.request('recover', { code, passphrase, token })]);
  expect(await opens(token)).toEqual([false]);
});

test('revoking a token ends one that the passphrase added, but not the instructor link', async () => {
  const phone = await withPassphrase();
  const tablet = await withPassphrase();
  for (const { token } of [laptop, phone])
    expect(await device().request('revokeToken', { code, token })).toEqual({ ok: true });
  await phone.until(() => dismissals(phone).length === 1, 'being signed out');
  expect(await opens(laptop.token, phone.token, tablet.token)).toEqual([true, false, true]);
});

test('replacing the link signs every other device out of the class and its rooms', async () => {
  const phone = await withPassphrase();
  const tablet = await withPassphrase();
  await enterRoom(tablet);
  const token = newToken();
  await phone.request('relink', { token });
  for (const other of [laptop, tablet]) {
    await other.until(() => dismissals(other).length === 2, 'being signed out');
    expect(await other.enterClass(other.token)).toMatchObject({ code: 'bad-token' });
    expect(await enterRoom(other)).toMatchObject({ code: 'bad-token' });
  }
  expect(await phone.enterClass(token)).toMatchObject({ ok: true });
});
