/** What a host presses while a game is on. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import type { RoomModel } from '#client/game/model/room-model.svelte.ts';
import HostControls from '#client/game/room/HostControls.svelte';
import RoomNotices from '#client/pages/RoomNotices.svelte';
import LeaveButton from '#client/game/seat/LeaveButton.svelte';
import { roomView } from '../../support/rooms.ts';

afterEach(cleanup);

function fakeModel() {
  const rule = vi.fn();
  const arrange = vi.fn();
  const answerKnock = vi.fn();
  return { rule, arrange, answerKnock, model: { ends: null, rule, arrange, answerKnock } as unknown as RoomModel };
}

/** As a browser tells it: the second press lands on whatever is there by then. */
async function doubleClick(x: () => HTMLElement): Promise<void> {
  await fireEvent.click(x(), { detail: 1 });
  await fireEvent.click(x(), { detail: 2 });
}

test('a double click does not end the game; a second, single one does', async () => {
  const { model, rule } = fakeModel();
  render(HostControls, { model, view: roomView() });
  await doubleClick(() => screen.getByRole('button', { name: /end (it )?now/i }));
  expect(rule).not.toHaveBeenCalled();
  await fireEvent.click(screen.getByRole('button', { name: 'Yes, end it now' }), { detail: 1 });
  expect(rule).toHaveBeenCalledExactlyOnceWith({ type: 'end' });
});

test('a double click does not leave the room', async () => {
  const { model, arrange } = fakeModel();
  render(LeaveButton, { model, code: 'K7Q4MX' });
  await doubleClick(() => screen.getByRole('button'));
  expect(arrange).not.toHaveBeenCalled();
});

test.each([
  [null, 'Ann is asking to join.'],
  ['m3', 'Ann is asking to rejoin.'],
])('the host admits somebody who asks to join with one press', async (member, words) => {
  const { model, answerKnock } = fakeModel();
  const view = roomView({ rest: { claims: [{ claim: 4, name: 'Ann', member }] } });
  const online = { status: { state: 'online' }, pending: [], refusal: null, play: null, now: () => 0 };
  render(RoomNotices, { model: Object.assign(model, online, { view }) });
  expect(screen.getByText(words)).toBeTruthy();
  await fireEvent.click(screen.getByRole('button', { name: 'Let them in' }));
  expect(answerKnock).toHaveBeenCalledExactlyOnceWith({ claim: 4, admit: true });
});
