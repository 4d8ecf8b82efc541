/** The way into a class by its code: the name and the PIN, the wait where many come at once, and the way back to a place that was lost. */
import EnterByCode from '#client/game/room/joining/EnterByCode.svelte';
import { handOver } from '#client/game/room/joining/handed-over.ts';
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

async function look(card = {}, onentered: () => void = () => undefined): Promise<void> {
  render(EnterByCode, { code: CODE, of: 'class', onentered });
  line().open();
  await settled();
  await found(card);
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
async function found(card = {}): Promise<void> {
  line()
    .take('look')
    .answer({ ok: true, home: CODE, class: { code: CODE, locked: false, joining: 'anybody', ...card } });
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
  await look({ locked });
  expect(screen.getByText(words)).toBeTruthy();
});

test.each([
  ['class-locked', /This class is locked/],
  ['class-full', /This class is full/],
  ['not-on-roster', /That name isn’t on/],
] as const)('the refusal %s is shown at the name field, which gets the focus', async (code, words) => {
  await look();
  await enterAsAnn();
  line().open();
  await settled();
  line().take('attend').answer(refused(code));
  await flush();
  const field = screen.getByLabelText('Your name');
  expect(document.getElementById(field.getAttribute('aria-describedby') ?? '')?.textContent).toMatch(words);
  expect(document.activeElement).toBe(field);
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
  await found();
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
  await look();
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

const PIN = '480516';
const pinField = () => screen.getByLabelText<HTMLInputElement>(/^(New PIN, .*|PIN)$/);

async function refuseWith(code, params = {}) {
  const taken = await attendance();
  taken.answer(refused(code, params));
  await flush();
  await vi.dynamicImportSettled();
  await flush();
  return taken.request;
}

/** Ann has given her name, and the server has asked this. */
async function asked(question, card = {}) {
  const entered = vi.fn();
  await look(card, entered);
  await enterAsAnn();
  return { entered, first: await refuseWith(question) };
}

async function sendPin(pin: string): Promise<void> {
  await fireEvent.input(pinField(), { target: { value: pin } });
  await fireEvent.submit(pinField().form);
}

test.each([
  ['choose-pin', 'new-password', 'text', 'newPin'],
  ['enter-pin', 'current-password', 'password', 'pin'],
])('after %s, a form with a username and a %s sends the tidied PIN', async (question, autocomplete, type, field) => {
  const { entered, first } = await asked(question);
  const fields = [...pinField().form.querySelectorAll('input')];
  expect(fields.map((one) => [one.getAttribute('autocomplete'), one.type, one.value])).toEqual([
    ['username', 'text', 'Ann'],
    [autocomplete, type, ''],
  ]);
  expect([pinField().getAttribute('inputmode'), document.activeElement]).toEqual(['numeric', pinField()]);
  await sendPin('４８０ 516');
  expect(pinField().type).toBe('password');
  const { request, answer } = await attendance();
  expect(request).toEqual({ ...first, [field]: PIN });
  answer({ ok: true, code: CODE, token: request.token });
  await flush();
  expect([entered.mock.calls.length, classCredentials.recall(CODE)?.token]).toEqual([1, first.token]);
  expect(JSON.stringify([localStorage, sessionStorage].map(Object.entries))).not.toContain(PIN);
});

test.each([
  ['choose-pin', '111111', /too easy to guess/],
  ['choose-pin', '48051x', /6 to 20 digits/],
  ['enter-pin', '4805', /6 to 20 digits/],
])('after %s, the PIN %s is refused without asking the server', async (question, pin, words) => {
  await asked(question);
  await sendPin(pin);
  expect([screen.getByRole('alert').textContent, line().asked]).toEqual([expect.stringMatching(words), []]);
});

test.each([
  ['wrong-pin', /isn’t the PIN/],
  ['too-many-pins', /in 12 minutes/],
])('the refusal %s is shown at the PIN, which stays as it was typed', async (code, words) => {
  await asked('enter-pin');
  await sendPin(PIN);
  await refuseWith(code, { minutes: 12 });
  expect([screen.getByRole('alert').textContent, pinField().value]).toEqual([expect.stringMatching(words), PIN]);
});

test('a PIN whose answer is lost stays in its field, and is sent again with the same token', async () => {
  await asked('choose-pin');
  await sendPin(PIN);
  const { request } = await attendance();
  line().drop();
  await vi.advanceTimersByTimeAsync(30_000);
  expect(pinField().value).toBe(PIN);
  expect((await attendance()).request).toEqual(request);
});

test('a name that somebody takes while a PIN is being chosen leads to entering its PIN', async () => {
  await asked('choose-pin');
  await sendPin(PIN);
  await refuseWith('enter-pin');
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Enter your PIN');
});

test('a name can be corrected from the PIN’s step', async () => {
  await asked('choose-pin');
  await press(button('Change name'));
  await flush();
  expect(document.activeElement).toMatchObject({ id: 'name', value: 'Ann' });
});

test.each([
  ['enter-pin', ['I’m someone else with this name']],
  ['enter-pin', ['Forgot your PIN?', 'Join as a separate student']],
  ['no-pin', ['Join as a separate student']],
])(
  'after %s, pressing %j joins a separate student, whose numbered name the browser keeps',
  async (question, buttons) => {
    await asked(question);
    for (const name of buttons) await press(button(name));
    await refuseWith('choose-pin');
    await sendPin(PIN);
    const { request, answer } = await attendance();
    expect(request).toMatchObject({ name: 'Ann', namesake: true, newPin: PIN });
    answer({ ok: true, code: CODE, token: request.token, name: 'Ann (2)' });
    await flush();
    expect(classCredentials.all(CODE)).toMatchObject([{ name: 'Ann (2)', namesake: true }]);
  },
);

test('where nobody may type a new name, a student without a PIN is led to her course, and not to a separate student', async () => {
  const course = { title: 'Systems', lms: 'Moodle', address: 'https://lms.example/view' };
  await asked('no-pin', { joining: 'nobody', course });
  expect(screen.getByRole('link', { name: 'Continue with Moodle' }).getAttribute('href')).toBe(course.address);
  expect(screen.queryByRole('button', { name: /separate/ })).toBeNull();
});

test('a name from the home page waits in the form of a class that leads to its course', async () => {
  handOver({ name: 'Ann', isPressed: true });
  await look({ joining: 'nobody', course: { title: 'Systems' } });
  expect([screen.getByLabelText<HTMLInputElement>('Your name').value, line().asked]).toEqual(['Ann', []]);
});
