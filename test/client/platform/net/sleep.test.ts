/** While a device sleeps, `performance.now()` and the timers stand still, and the connection may survive. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ClassModel } from '#client/class/base/class-model.svelte.ts';
import { stepTimeLeft } from '#client/class/meetings/step-times.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import NextNight from '#client/game/room/campaign/NextNight.svelte';
import { dashboardView } from '../../support/classes.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { friendsView } from '../../support/friends.ts';
import { cleanup, OFFERED_PROTOCOLS, render, screen } from '../../support/render.ts';
import { roomView } from '../../support/rooms.ts';

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
const HOUR = 3_600_000;

let line: FakeLine;
let model: RoomModel | ClassModel;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  model.close();
  vi.useRealTimers();
});

async function open(Model: typeof RoomModel | typeof ClassModel) {
  line = new FakeLine();
  model = new Model(OFFERED_PROTOCOLS, new Connection(line), PLACE);
  line.open();
  await settled();
}

/** Moves only the wall clock, and then lets one second pass. */
async function jump(milliseconds: number) {
  vi.setSystemTime(Date.now() + milliseconds);
  await vi.advanceTimersByTimeAsync(1000);
}

async function answer(room: object) {
  const log = room.game && { session: 'g1', from: 0, events: [] };
  line.take('enter').answer({ ok: true, room, log, verdict: null });
  await line.flush();
}

const at = (now: number) => ({ ...roomView(), game: { ...roomView().game, now, running: true, speed: 1 } });

test('the game clock is correct again a second after the device wakes from sleep', async () => {
  await open(RoomModel);
  await answer(at(10_000));
  await jump(5000);
  await answer(at(16_000));
  expect(Math.round(model.now() / 1000)).toBe(16);
});

test.each([HOUR, -HOUR])('setting the device’s clock by %i ms does not move game time', async (change) => {
  await open(RoomModel);
  await answer(at(10_000));
  await jump(change);
  expect(Math.round(model.now() / 1000)).toBe(11);
  await answer(at(11_000));
  await vi.advanceTimersByTimeAsync(60_000);
  expect([Math.round(model.now() / 1000), line.asked.length]).toEqual([71, 0]);
});

test('the server’s time is requested again if its reply was in flight while the device slept', async () => {
  await open(RoomModel);
  await jump(5000);
  await answer(at(10_000));
  await answer(at(16_000));
  expect(Math.round(model.now() / 1000)).toBe(16);
});

test('the countdown to the next night is right when it appears late, and after a sleep', async () => {
  const waiting = (nextIn: number) =>
    friendsView({ P1: 'Ada', A1: 'Bo' }, 'Bo', {}, { phase: 'over', mission: { number: 1, finished: true, nextIn } });
  await open(RoomModel);
  await answer(waiting(30_000));
  await vi.advanceTimersByTimeAsync(10_000);
  render(NextNight, { model, view: model.view, campaign: model.view.campaign });
  expect(screen.getByRole('timer').textContent).toBe('Starts in 20 s');
  await jump(5000);
  await answer(waiting(14_000));
  expect(screen.getByRole('timer').textContent).toBe('Starts in 14 s');
});

test('the step’s time on the dashboard and the projector is right again after waking', async () => {
  const enter = async (elapsed: number) => {
    const view = dashboardView();
    const agenda = { ...view.agenda, steps: [{ minutes: 5 }], at: 0, elapsed };
    line.take('enterClass').answer({ ok: true, class: { ...view, rooms: [], agenda } });
    await line.flush();
  };
  await open(ClassModel);
  await enter(0);
  await jump(59_000);
  await enter(60_000);
  expect(Math.round(stepTimeLeft(model.view.agenda, performance.now() - model.seenAt) / 1000)).toBe(240);
});
