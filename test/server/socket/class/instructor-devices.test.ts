/** An instructor on several devices: the passphrase adds one, and only a new link signs the others out. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '../../../../server/system/random-ids.ts';
import { memoryStore } from '../../../../shared/host/base/memory-store.ts';
import { LiveInstructor, studentsAt } from '../../../support/live-class.ts';
import { startServer } from '../../../support/live-server.ts';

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

test('every instructor device stays signed in after a passphrase change and a server restart', async () => {
  const devices = [laptop, await withPassphrase(), await withPassphrase()];
  await laptop.request('passphrase', { passphrase: 'some other words' });
  await server.close();
  server = await startServer({ store });
  for (const { token } of devices) {
    const again = device();
    expect(await enterRoom(again, token)).toMatchObject({ room: { you: { host: true } } });
    expect(await again.enterClass(token)).toMatchObject({ class: { role: 'instructor' } });
  }
  expect(await enterRoom(device(), newToken())).toMatchObject({ code: 'bad-token' });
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
