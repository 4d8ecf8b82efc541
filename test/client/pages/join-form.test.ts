import { cleanup, fireEvent, render, screen } from '../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { refused } from '#shared/wire/refusal.ts';
import { studentView } from '../support/classes.ts';
import { FakeLine, settled } from '../support/fake-socket.ts';
import { takeEntry } from '#client/game/room/joining/handed-over.ts';
import JoinForm from '#client/pages/home/JoinForm.svelte';
import { forgetRoomCredential, roomCredentials } from '#client/platform/net/credentials.ts';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { fakeLines, fakeWays } from '../support/stand-ins.ts';

const lines = fakeLines();
const { goToClass, goToRoom } = fakeWays();

const CODE = 'K7Q4MX';
const TOKEN = 't'.repeat(32);
const ROOM = { code: CODE, phase: 'lobby', armies: 3, free: 6 } as const;

async function submit(name = 'Ann'): Promise<void> {
  render(JoinForm, { name, code: '' });
  await fireEvent.input(screen.getByLabelText('Room or class code'), { target: { value: 'k7q 4mx' } });
  await fireEvent.click(screen.getByRole('button', { name: 'Join' }));
}

async function nextLine(): Promise<FakeLine> {
  const line = lines.at(-1);
  if (!line) throw new Error('nobody has asked');
  line.open();
  await settled();
  return line;
}

async function letDown(line: FakeLine): Promise<void> {
  await line.flush();
  await settled();
  await tick();
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  cleanup();
  classCredentials.forget(CODE);
  forgetRoomCredential(CODE);
  localStorage.clear();
  vi.clearAllMocks();
  vi.useRealTimers();
});

test('the code of a room joins it', async () => {
  await submit();
  const looking = await nextLine();
  looking.take('look').answer({ ok: true, home: 'K7Q4MX', room: ROOM });
  await letDown(looking);
  const joining = await nextLine();
  joining.take('join').answer({ ok: true, code: CODE, token: TOKEN });
  await letDown(joining);
  expect([goToRoom.mock.calls, goToClass.mock.calls]).toEqual([[[CODE]], []]);
});

test.each([
  ['Ann', { name: 'Ann', isPressed: true }],
  ['', null],
])('the code of a class leads to its own form, which takes over the name “%s”', async (name, entry) => {
  await submit(name);
  const looking = await nextLine();
  looking.take('look').answer({ ok: true, home: 'K7Q4MX', class: { code: CODE, locked: false } });
  await letDown(looking);
  expect([goToRoom.mock.calls, goToClass.mock.calls, takeEntry()]).toEqual([[], [[CODE]], entry]);
});

test('the code of a room asks for the name if it is missing', async () => {
  await submit('');
  const looking = await nextLine();
  looking.take('look').answer({ ok: true, home: 'K7Q4MX', room: ROOM });
  await letDown(looking);
  expect([screen.getByLabelText('Your name').getAttribute('aria-invalid'), looking.asked]).toEqual(['true', []]);
});

test('a class opens under the newly typed name, and not as the browser’s last student', async () => {
  classCredentials.remember({ code: CODE, token: TOKEN }, 'Cy');
  await submit();
  const looking = await nextLine();
  looking.take('look').answer({ ok: true, home: 'K7Q4MX', class: { code: CODE, locked: false } });
  await letDown(looking);
  const entering = await nextLine();
  entering.take('enterClass').answer({ ok: true, class: studentView({ name: 'Cy' }) });
  await letDown(entering);
  expect([takeEntry()?.name, classCredentials.recall(CODE)]).toEqual(['Ann', null]);
});

test('a student who has already joined under this name returns to the class, even if it is locked', async () => {
  classCredentials.remember({ code: CODE, token: TOKEN });
  await submit();
  const looking = await nextLine();
  looking.take('look').answer({ ok: true, home: 'K7Q4MX', class: { code: CODE, locked: true } });
  await letDown(looking);
  const entering = await nextLine();
  entering.take('enterClass').answer({ ok: true, class: studentView({ name: 'Ann' }) });
  await letDown(entering);
  expect(goToClass.mock.calls).toEqual([[CODE]]);
});

test('a code that is neither a room’s nor a class’s says so', async () => {
  await submit();
  const looking = await nextLine();
  looking.take('look').answer(refused('unknown-room'));
  await letDown(looking);
  expect(screen.getByRole('alert').textContent).toContain('There’s no room or class with that code');
});

test.each([
  ['room-full', 'Room or class code'],
  ['bad-name', 'Your name'],
] as const)('the refusal %s is shown at the field “%s”', async (code, label) => {
  await submit();
  const looking = await nextLine();
  looking.take('look').answer({ ok: true, home: 'K7Q4MX', room: ROOM });
  await letDown(looking);
  const joining = await nextLine();
  joining.take('join').answer(refused(code));
  await letDown(joining);
  expect(screen.getByLabelText(label).getAttribute('aria-invalid')).toBe('true');
  expect(screen.getAllByRole('alert')).toHaveLength(1);
});

test('when many join at once, the form shows a waiting notice and retries automatically', async () => {
  await submit();
  for (const many of [true, false]) {
    const looking = await nextLine();
    looking.take('look').answer({ ok: true, home: 'K7Q4MX', room: ROOM });
    await letDown(looking);
    const joining = await nextLine();
    joining.take('join').answer(many ? refused('too-many', { seconds: 5 }) : { ok: true, code: CODE, token: TOKEN });
    await letDown(joining);
    if (many) expect(screen.getByText(/to be let in/)).toBeTruthy();
    await vi.advanceTimersByTimeAsync(10_000);
  }
  expect(goToRoom).toHaveBeenCalledWith(CODE);
});

test('when the host must admit players, the form asks automatically, waits, and enters once admitted', async () => {
  await submit();
  const looking = await nextLine();
  looking.take('look').answer({ ok: true, home: 'K7Q4MX', room: { ...ROOM, phase: 'playing' } });
  await letDown(looking);
  const joining = await nextLine();
  joining.take('join').answer(refused('ask-host'));
  await letDown(joining);
  expect(screen.queryByRole('button', { name: 'Ask to join' })).toBeNull();
  expect(screen.queryByRole('alert')).toBeNull();
  for (const isIn of [false, true]) {
    const asking = await nextLine();
    asking.take('claim').answer({ ok: true, in: isIn });
    await letDown(asking);
    if (!isIn) expect(screen.getByText('Waiting for the host to let you in…')).toBeTruthy();
    await vi.advanceTimersByTimeAsync(4000);
  }
  expect(goToRoom).toHaveBeenCalledWith(CODE);
  expect(roomCredentials.recall(CODE)).not.toBeNull();
});
