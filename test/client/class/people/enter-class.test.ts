/** The way into a class by its code: the name, the wait where many come at once, and the way back to a place that was lost. */
import EnterByCode from '#client/game/room/joining/EnterByCode.svelte';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { refused } from '#shared/wire/refusal.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { roomCredentials } from '#client/platform/net/credentials.ts';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { fakeLines, fakeWays } from '../../support/stand-ins.ts';

const lines = fakeLines();
const { goToRoom } = fakeWays();

const CODE = 'CLASS2';

const line = (): FakeLine => {
  const last = lines.at(-1);
  if (!last) throw new Error('no line');
  return last;
};
const button = (name: RegExp | string) => screen.getByRole('button', { name });
const press = (element: Element) => fireEvent.click(element);

async function flush(): Promise<void> {
  await line().flush();
  await tick();
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  cleanup();
  classCredentials.forget(CODE);
  roomCredentials.forget(CODE);
  localStorage.clear();
  vi.clearAllMocks();
  vi.useRealTimers();
});

async function look(locked: boolean, onentered: () => void = () => undefined): Promise<void> {
  render(EnterByCode, { code: CODE, of: 'class', onentered });
  line().open();
  await settled();
  await found(locked);
}

test.each([
  ['paxos', 3, 6],
  ['two-phase-commit', 3, 4],
  ['two-phase-commit', 5, 6],
])('the link to a room of %s with %i armies counts %i seats', async (protocol, armies, seats) => {
  render(EnterByCode, { code: CODE, of: 'room', onentered: () => undefined });
  line().open();
  await settled();
  line()
    .take('look')
    .answer({ ok: true, home: CODE, room: { code: CODE, phase: 'lobby', protocol, armies, free: 3 } });
  await flush();
  expect(screen.getByText(/^Waiting to start/).textContent).toContain(`3 of ${seats} seats free`);
});

/** The code stands for a class. */
async function found(locked: boolean): Promise<void> {
  line()
    .take('look')
    .answer({ ok: true, home: CODE, class: { code: CODE, locked } });
  await flush();
}

async function enterAsAnn(): Promise<void> {
  await fireEvent.input(screen.getByLabelText('Your name'), { target: { value: 'Ann' } });
  await press(button('Join class'));
}

test.each([
  [true, /This class is locked/],
  [false, /Your instructor will give you a seat/],
])('the join page says whether the class is locked: %s', async (locked, words) => {
  await look(locked);
  expect(screen.getByText(words)).toBeTruthy();
});

test.each([
  ['class-locked', /This class is locked/],
  ['class-full', /This class is full/],
  ['not-on-roster', /That name isn’t on/],
] as const)('the refusal %s is shown at the name field, which gets the focus', async (code, words) => {
  await look(false);
  await enterAsAnn();
  line().open();
  await settled();
  line().take('attend').answer(refused(code));
  await flush();
  const field = screen.getByLabelText('Your name');
  expect(document.getElementById(field.getAttribute('aria-describedby') ?? '')?.textContent).toMatch(words);
  expect(document.activeElement).toBe(field);
});

test('a taken name shows a question, and not an error', async () => {
  await look(false);
  await enterAsAnn();
  line().open();
  await settled();
  line().take('attend').answer(refused('name-taken'));
  await flush();
  expect(screen.getByRole('status').textContent).toMatch(/Have you used this name here before/);
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.getByLabelText('Your name').getAttribute('aria-invalid')).toBe('false');
});

test('when many join at once, the page shows a waiting notice and retries with the typed name', async () => {
  const entered = vi.fn();
  render(EnterByCode, { code: CODE, of: 'class', onentered: entered });
  line().open();
  await settled();
  // The code cannot be looked up yet, either.
  line()
    .take('look')
    .answer(refused('too-many', { seconds: 2 }));
  await flush();
  expect(screen.getByText(/Many people are joining/)).toBeTruthy();
  await vi.advanceTimersByTimeAsync(10_000);
  line().open();
  await settled();
  await found(false);
  await enterAsAnn();
  for (const answer of [refused('too-many', { seconds: 30 }), null]) {
    line().open();
    await settled();
    const { request, answer: say } = line().take('attend');
    expect(request.name).toBe('Ann');
    say(answer ?? { ok: true, code: CODE, token: request.token });
    await flush();
    if (answer === null) break;
    expect(screen.getByText(/to be let in/)).toBeTruthy();
    expect(screen.getByRole('timer').textContent).toMatch(/3\d s/);
    expect(screen.queryByText(/Too many/)).toBeNull();
    expect(screen.queryByRole('alert')).toBeNull();
    await vi.advanceTimersByTimeAsync(40_000);
  }
  expect(entered).toHaveBeenCalledOnce();
});

async function claim(again: boolean) {
  line().open();
  await settled();
  const taken = line().take('claim');
  expect(taken.request).toMatchObject({ code: CODE, name: 'Ann', again });
  return taken;
}

/** Ann's name is taken in a room. */
async function turnedAwayFromRoom(onentered = () => undefined) {
  render(EnterByCode, { code: CODE, of: 'room', onentered });
  line().open();
  await settled();
  line()
    .take('look')
    .answer({ ok: true, home: CODE, room: { code: CODE, phase: 'lobby', armies: 3, free: 6 } });
  await flush();
  await fireEvent.input(screen.getByLabelText('Your name'), { target: { value: 'Ann' } });
  await press(button('Join room'));
  (await attendance('join')).answer(refused('name-taken'));
  await flush();
}

test('a student who says that a taken name is hers enters the class at once', async () => {
  const entered = vi.fn();
  await look(false, entered);
  await enterAsAnn();
  (await attendance()).answer(refused('name-taken'));
  await flush();
  await press(button('That’s me'));
  const { request, answer } = await claim(false);
  answer({ ok: true, in: true, provisional: true });
  await flush();
  expect(entered).toHaveBeenCalledOnce();
  expect(classCredentials.recall(CODE)?.token).toBe(request.token);
});

test('a name that this browser has used is questioned, instead of becoming a second device', async () => {
  classCredentials.remember({ code: CODE, token: 'a'.repeat(32) }, 'Ann');
  classCredentials.release(CODE);
  await look(false);
  await enterAsAnn();
  await flush();
  expect(screen.getByRole('status').textContent).toMatch(/Have you used this name here before/);
});

test('a player asks to rejoin a room with one press, and enters automatically once the host agrees', async () => {
  const entered = vi.fn();
  await turnedAwayFromRoom(entered);
  await press(button('That’s me, let me back in'));
  const first = await claim(false);
  first.answer({ ok: true, in: false });
  await flush();
  expect(screen.getByText(/Keep this page open/)).toBeTruthy();
  // Nothing else is to be done, and nothing was wrong.
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.queryByRole('button', { name: 'Join room' })).toBeNull();
  await vi.advanceTimersByTimeAsync(4000);
  // The connection breaks: the next try makes up for it.
  line().open();
  await settled();
  line().drop();
  await vi.advanceTimersByTimeAsync(4000);
  const last = await claim(true);
  expect(last.request.token).toBe(first.request.token);
  last.answer({ ok: true, in: true });
  await flush();
  expect(entered).toHaveBeenCalledOnce();
  expect(roomCredentials.recall(CODE)?.token).toBe(first.request.token);
});

test('a declined player is told to talk to the host, and a new request uses a new token', async () => {
  await turnedAwayFromRoom();
  await press(button('That’s me, let me back in'));
  const first = await claim(false);
  first.answer(refused('claim-over'));
  await flush();
  expect(screen.getByText(/Talk to the host/)).toBeTruthy();
  await press(button('That’s me, let me back in'));
  expect((await claim(false)).request.token).not.toBe(first.request.token);
});

test.each([
  ['lets its request expire', refused('name-taken'), 0],
  ['comes in if it was admitted meanwhile', { ok: true, code: CODE, token: 'a'.repeat(32) }, 1],
])('a page that sleeps for a week after asking to rejoin %s', async (_, answer, times) => {
  const entered = vi.fn();
  await turnedAwayFromRoom(entered);
  await press(button('That’s me, let me back in'));
  const first = await claim(false);
  first.answer({ ok: true, in: false });
  await flush();
  vi.setSystemTime(Date.now() + 7 * 86_400_000);
  await vi.advanceTimersByTimeAsync(4000);
  const check = await attendance('join');
  expect(check.request.token).toBe(first.request.token);
  check.answer(answer);
  await flush();
  expect(entered).toHaveBeenCalledTimes(times);
  expect(screen.queryAllByText(/no longer active/)).toHaveLength(1 - times);
});

test('a room’s code entered as a class code redirects to the room', async () => {
  render(EnterByCode, { code: CODE, of: 'class', onentered: () => undefined });
  line().open();
  await settled();
  line()
    .take('look')
    .answer({ ok: true, home: CODE, room: { code: CODE, phase: 'lobby', armies: 3, free: 6 } });
  await flush();
  expect(goToRoom).toHaveBeenCalledWith(CODE);
});

async function attendance(name = 'attend') {
  line().open();
  await settled();
  return line().take(name);
}

test('a namesake on the roster is asked for an id, and told if it is wrong', async () => {
  await look(false);
  await enterAsAnn();
  (await attendance()).answer(refused('which-student'));
  await flush();
  const field = screen.getByLabelText(/^Student ID/);
  await fireEvent.input(field, { target: { value: ' 0013 ' } });
  await press(button('Join class'));
  const second = await attendance();
  expect(second.request).toMatchObject({ name: 'Ann', identifier: '0013' });
  second.answer(refused('wrong-identifier'));
  await flush();
  expect(screen.getByRole('alert').textContent).toMatch(/matches nobody/);
  expect(document.activeElement).toBe(field);
});

test('somebody else with a taken name joins, and the browser keeps their numbered name', async () => {
  const entered = vi.fn();
  await look(false, entered);
  await enterAsAnn();
  (await attendance()).answer(refused('name-taken', { name: 'Ann', names: 'Ann\nAnn (2)' }));
  await flush();
  expect(button('I’m Ann (2)')).toBeTruthy();
  await press(button('No, I’m someone else with this name'));
  const { request, answer } = await attendance();
  expect(request).toMatchObject({ name: 'Ann', namesake: true });
  answer({ ok: true, code: CODE, token: request.token, name: 'Ann (3)' });
  await flush();
  expect(entered).toHaveBeenCalledOnce();
  expect(classCredentials.all(CODE)).toMatchObject([{ name: 'Ann (3)', namesake: true }]);
});
