import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { judge } from '../../shared/judge/judge.ts';
import type { RoomView } from '../../shared/wire/room-view.ts';
import { Connection } from '../../client/net/connection.svelte.ts';
import { RoomModel } from '../../client/play/room-model.svelte.ts';
import { exampleText } from '../support/example-text.ts';
import { FakeLine, settled } from './support/fake-socket.ts';
import { roomView } from './support/rooms.ts';
import VerdictPage from '../../client/pages/VerdictPage.svelte';
import { loadPageParts } from './support/page-parts.ts';
import { fakeMotion, fakeWays } from './support/stand-ins.ts';

await loadPageParts('replay', 'diagram');
const motion = fakeMotion();
const { goToReplay, goToTour } = fakeWays();

const text = exampleText('story-stubborn');
let model: RoomModel;

afterEach(() => {
  cleanup();
  model.close();
});

/** The game is over in which officer 1 broke O4 with event 48. */
async function over(room: RoomView): Promise<FakeLine> {
  const line = new FakeLine();
  model = new RoomModel(new Connection(line), { code: room.code, token: 't'.repeat(32) });
  line.open();
  await settled();
  const judged = judge(readRecord(text));
  if (!judged.ok) throw new Error(judged.flaw.code);
  const { verdict, extent } = judged;
  const log = { session: 'g1', from: 0, events: [] };
  line.take('enter').answer({ ok: true, room, log, verdict: { session: 'g1', verdict, extent } });
  await line.flush();
  render(VerdictPage, { model, view: room });
  return line;
}

test('whoever may have the record is led from an event of the verdict to its place in the replay', async () => {
  const line = await over(roomView({ seat: null, role: 'instructor', phase: 'over', rest: { record: true } }));
  // For the player.
  line.take('record').answer({ ok: true, name: 'g1.jsonl', text });
  await line.flush();
  const [event] = screen.getAllByRole('button', { name: 'event 48' });
  if (event !== undefined) await fireEvent.click(event);
  line.take('record').answer({ ok: true, name: 'g1.jsonl', text });
  await line.flush();
  await waitFor(() => {
    expect(goToReplay).toHaveBeenCalledExactlyOnceWith(expect.any(String), 48);
  });
});

test('a player without the record reads of an own violation once, and is led nowhere', async () => {
  await over(roomView({ seat: 'P1', phase: 'over' }));
  expect(screen.queryByRole('button', { name: 'event 48' })).toBeNull();
  expect(screen.getAllByText(/but not the one with the highest number/)).toHaveLength(1);
  expect(screen.getByText('See “What you did” above.')).toBeTruthy();
});

test('without the record the game ends as the verdict says, in sentences', async () => {
  await over(roomView({ seat: 'P2', phase: 'over' }));
  expect(screen.getByRole('heading', { name: 'No one attacked' })).toBeTruthy();
  expect(screen.getByText('More than one time was chosen: 07:00 and 06:00.')).toBeTruthy();
  expect(screen.getByText('Officer 1 broke the rule “Use the reported time with the highest number”.')).toBeTruthy();
});

test('without the record the board shows the battle, and no notebook', async () => {
  await over(roomView({ seat: 'P2', phase: 'over' }));
  await waitFor(() => expect(document.querySelector('[data-seat=A1]')?.textContent).toContain('holds'));
  expect(document.querySelector('.board')?.textContent).not.toMatch(/#\d/);
});

test.each([false, true])('with the record the game plays by itself, unless motion is reduced (%s)', async (reduced) => {
  motion.isReduced = reduced;
  const line = await over(roomView({ seat: 'P1', phase: 'over', rest: { record: true } }));
  line.take('record').answer({ ok: true, name: 'g1.jsonl', text });
  await line.flush();
  await screen.findByRole('button', { name: reduced ? 'Play' : 'Pause' });
  expect(screen.queryByText('Event 57 of 57') !== null).toBe(reduced);
});

test('the verdict names the players, and shows no rule id', async () => {
  const room = roomView({ seat: 'P2', phase: 'over' });
  const seats = room.seats.map((one) => (one.seat === 'P1' ? { ...one, member: 'm3', name: 'bo', bot: false } : one));
  await over({ ...room, seats });
  model.seated = seats;
  expect(await screen.findByText(/^bo broke the rule/)).toBeTruthy();
  expect(screen.getByRole('heading', { name: 'bo' })).toBeTruthy();
  expect(document.body.innerHTML).not.toMatch(/\bO4\b|claim/);
});

test('the guided replay is one press away', async () => {
  const line = await over(roomView({ seat: 'P1', phase: 'over', rest: { record: true } }));
  line.take('record').answer({ ok: true, name: 'g1.jsonl', text });
  await line.flush();
  const button = screen.getByRole('button', { name: 'Guided replay' });
  expect(button.closest('details')).toBeNull();
  await fireEvent.click(button);
  line.take('record').answer({ ok: true, name: 'g1.jsonl', text });
  await line.flush();
  await waitFor(() => {
    expect(goToTour).toHaveBeenCalledOnce();
  });
});

test('the red army reads its own result', async () => {
  await over(roomView({ seat: null, role: 'red', phase: 'over' }));
  expect(screen.getByRole('heading', { name: 'They agreed, but your camp held' })).toBeTruthy();
});
