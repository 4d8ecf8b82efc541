/** The home page leads back to the rooms and classes that this browser was in lately. */
import { cleanup, render, screen, waitFor, OFFERED_PROTOCOLS } from '../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RoomView } from '#shared/wire/room-view.ts';
import BackLinks from '#client/pages/home/BackLinks.svelte';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { forgetRoomCredential, rememberRoomCredential } from '#client/platform/net/credentials.ts';
import { rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { FakeLine, settled } from '../support/fake-socket.ts';
import { roomView } from '../support/rooms.ts';
import { fakeLines } from '../support/stand-ins.ts';

const TOKEN = 't'.repeat(32);
const DAY = 24 * 60 * 60 * 1000;
const lines = fakeLines();

beforeEach(() => localStorage.clear());
afterEach(cleanup);

let now = 0;
function wait(milliseconds: number): void {
  now += milliseconds;
  vi.spyOn(Date, 'now').mockReturnValue(now);
}

async function visit(code: string, rest: Partial<RoomView> = {}, answer?: object): Promise<void> {
  wait(1000);
  const place = { code, token: TOKEN };
  if (rest.class === undefined) rememberRoomCredential(place);
  const line = new FakeLine();
  const model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), place);
  line.open();
  await settled();
  const room = roomView({ session: null, phase: 'lobby', rest: { code, ...rest } });
  line.take('enter').answer(answer ?? { ok: true, room, log: null, verdict: null });
  await line.flush();
  model.close();
}

function links(): readonly (string | null)[] {
  cleanup();
  render(BackLinks);
  return screen.queryAllByRole('link').map((link) => link.getAttribute('href'));
}

const afterNights = (count: number) => ({
  campaign: { length: 5, nights: Array.from({ length: count }, () => ({ players: [] })) } as never,
});

test('the two latest rooms and the instructor’s own class are listed, the latest first', async () => {
  await visit('ROOM22');
  await visit('ROOM33');
  wait(1000);
  rememberOwnClass({ code: 'CLASS2', token: TOKEN });
  await visit('ROOM44');
  expect(links()).toEqual(['/room/ROOM44', '/desk/CLASS2', '/room/ROOM33']);
  expect(screen.getByRole('link', { name: 'Back to room ROO M44' })).toBeTruthy();
  await visit('ROOM22');
  expect(links()).toEqual(['/room/ROOM22', '/room/ROOM44', '/desk/CLASS2']);
});

test('a room is no longer listed once it is left, refuses this member, or has not been visited for two weeks', async () => {
  await visit('ROOM22');
  forgetRoomCredential('ROOM22');
  expect(links()).toEqual([]);
  await visit('ROOM33');
  await visit('ROOM33', {}, { ok: false, code: 'bad-token', params: {} });
  expect(links()).toEqual([]);
  await visit('ROOM44');
  wait(13 * DAY);
  expect(links()).toEqual(['/room/ROOM44']);
  wait(2 * DAY);
  expect(links()).toEqual([]);
  expect(localStorage.getItem('recent')).toBeNull();
});

test('a room that the server no longer has disappears', async () => {
  await visit('ROOM22');
  expect(links()).toEqual(['/room/ROOM22']);
  lines.at(-1)?.open();
  await settled();
  lines
    .at(-1)
    ?.take('look')
    .answer({ ok: false, code: 'unknown-room', params: { code: 'ROOM22' } });
  await lines.at(-1)?.flush();
  await waitFor(() => expect(screen.queryByRole('link')).toBeNull());
  expect(links()).toEqual([]);
});

test('of solo games, only the latest unfinished campaign is listed', async () => {
  await visit('0LESSON');
  expect(links()).toEqual([]);
  await visit('0EARLY2', afterNights(1));
  await visit('0LATER2', afterNights(4));
  expect(links()).toEqual(['/room/0LATER2']);
  expect(screen.getByRole('link').textContent).toContain('Back to your campaign');
  await visit('0LATER2', afterNights(5));
  expect(links()).toEqual(['/room/0EARLY2']);
});

test('a student’s room is listed as a link to its class, and an attempt at homework is not listed', async () => {
  classCredentials.remember({ code: 'CLASS2', token: TOKEN });
  await visit('ROOM22', { class: 'CLASS2', attempt: 1 });
  expect(links()).toEqual([]);
  await visit('ROOM33', { class: 'CLASS2' });
  expect(links()).toEqual(['/class/CLASS2']);
});
