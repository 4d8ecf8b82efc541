/** Nobody's page turns to the next game without notice. */
import { cleanup, render, screen, OFFERED_PROTOCOLS } from '../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { beginDetour } from '#client/pages/detour.svelte.ts';
import RoomPages from '#client/pages/RoomPages.svelte';
import * as navigation from '#client/platform/browser/navigation.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { FakeLine, settled } from '../support/fake-socket.ts';
import { roomView } from '../support/rooms.ts';

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
let model: RoomModel;

afterEach(() => {
  cleanup();
  model.close();
  vi.useRealTimers();
});

async function enter(rest): Promise<void> {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  const line = new FakeLine();
  model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), PLACE);
  line.open();
  await settled();
  line
    .take('enter')
    .answer({ ok: true, room: roomView({ session: null, phase: 'over', rest }), log: null, verdict: null });
  await line.flush();
}

async function noticeAfter(ms: number): Promise<string | undefined> {
  await vi.advanceTimersByTimeAsync(ms);
  return screen.queryByRole('alert')?.textContent.replaceAll(/\s+/g, ' ').trim();
}

test('a room’s page counts down to the game that its host has started', async () => {
  await enter({ nextGame: { ready: [], nextIn: 5000 } });
  render(RoomPages, { model });
  expect(await noticeAfter(0)).toBe('The next game is about to start. 5 s');
  expect(await noticeAfter(3000)).toBe('The next game is about to start. 2 s');
});

test('a class’s room shows only the countdown’s last seconds, and hides it if the battle is then delayed', async () => {
  await enter({ class: 'CLASS', series: { number: 1, ready: [], nextIn: 45_000 } });
  render(RoomPages, { model });
  const notices = [await noticeAfter(39_000), await noticeAfter(2000), await noticeAfter(5000)];
  expect(notices).toEqual([undefined, 'The next game is about to start. 4 s', undefined]);
});

test('a player on a replay or retry page sees the next game’s countdown, until they are removed from the room', async () => {
  vi.spyOn(navigation.route, 'pathname', 'get').mockReturnValue('/replay/g1/retry');
  await enter({ nextGame: { ready: [], nextIn: 5000 } });
  beginDetour(PLACE, model);
  expect(await noticeAfter(1000)).toBe('The next game is about to start. 4 s');
  model.trouble = 'removed';
  expect(await noticeAfter(0)).toBeUndefined();
});
