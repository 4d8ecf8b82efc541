/** Who a browser is at a homework's address: by personal link, by its class credential, or by name. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { declineDeletion, leaveSideLines } from '../../support/signing-out.ts';
import { m } from '#messages';
import { recallRoomCredential, rememberRoomCredential } from '#client/platform/net/credentials.ts';
import {
  classCredentials,
  keepPersonalLink,
  recallAttempt,
  rememberAttempt,
} from '#client/accounts/student-credentials.ts';
import AssignmentPage from '#client/pages/AssignmentPage.svelte';
import { keyOwnQuestion } from '#shared/class/base/questions.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import type { AssignmentCard } from '#shared/wire/class-view.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { RequestName } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { settled } from '../../support/fake-socket.ts';
import { fakeLines, fakeWays } from '../../support/stand-ins.ts';

const code = 'CLASS2';
const ANN = 'a'.repeat(32);
const BO = 'b'.repeat(32);
const DEADLINE = { until: null, open: true, now: 0 };
const CARD = { assignment: 1, title: null, ...DEADLINE, task: { kind: 'puzzles', puzzles: [] } } as const;
const PREVIEW = { ok: true, code, token: BO, name: 'Bo Lee', in: false } as const;

const lines = fakeLines();
fakeWays({ code, number: '1' });

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  classCredentials.forget(code);
  classCredentials.release(code);
  localStorage.clear();
  sessionStorage.clear();
});

/** Answers the request on the newest connection, and returns it. */
async function answer<Name extends RequestName>(name: Name, reply: Answer<Name>) {
  await tick();
  const line = lines.at(-1);
  line?.open();
  await settled();
  const taken = line?.take(name);
  taken?.answer(reply);
  await line?.flush();
  await tick();
  return taken?.request;
}

const showCard = (rest: Partial<AssignmentCard> = {}) =>
  answer('assignment', { ok: true, assignment: { ...CARD, ...rest } as AssignmentCard });
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const nameField = () => screen.queryByLabelText('Your name or student number');

function open(fragment = ''): void {
  history.replaceState(null, '', `/class/${code}/assignment/1${fragment}`);
  render(AssignmentPage);
}

test('a personal link is removed from the address bar, and signing in clears the previous student’s data', async () => {
  keepPersonalLink({ code, token: ANN });
  rememberRoomCredential({ code: 'ROOM22', token: ANN });
  rememberAttempt(code, 1, 'ROOM22');
  open(`#${BO}).`);
  expect(location.hash).toBe('');
  expect(await answer('signIn', PREVIEW)).toEqual({ code, link: BO, preview: true, token: ANN });
  expect([lines.length, classCredentials.recall(code)?.token]).toEqual([1, ANN]);
  await press('Sign in as Bo Lee');
  expect(await answer('signIn', { ok: true, code, token: BO })).toEqual({ code, link: BO, mine: false, token: ANN });
  expect(await showCard({ name: 'Bo Lee' })).toEqual({ code, assignment: 1, as: BO });
  expect(screen.getByText('Continue as Bo Lee')).toBeTruthy();
  expect(classCredentials.all(code).map(({ token }) => token)).toEqual([BO]);
  expect([recallAttempt(code, 1), recallRoomCredential('ROOM22')]).toEqual([null, null]);

  leaveSideLines();
  await press('Sign out');
  await declineDeletion();
  await showCard();
  expect(nameField()).not.toBeNull();
  expect(JSON.stringify([localStorage, sessionStorage].map(Object.entries))).not.toContain(BO);
});

test.each([
  [true, 'assignment'],
  [false, 'press'],
])(
  'a stored personal link skips the sign-in button only if already signed in (signed in: %s, next: %s)',
  async (isIn) => {
    keepPersonalLink({ code, token: BO });
    open(`#${BO}`);
    await answer('signIn', { ...PREVIEW, in: isIn });
    expect(screen.queryByRole('button', { name: 'Sign in as Bo Lee' }) === null).toBe(isIn);
    if (isIn) expect(await showCard()).toMatchObject({ as: BO });
  },
);

test('an unconfirmed personal link survives a reload, and is forgotten once it is declined', async () => {
  open(`#${BO}`);
  cleanup();
  dispatchEvent(new Event('pagehide'));
  open();
  await answer('signIn', PREVIEW);
  await press('Continue without the link');
  expect(await showCard()).toEqual({ code, assignment: 1 });
  expect(JSON.stringify([localStorage, sessionStorage].map(Object.entries))).not.toContain(BO);
});

test('a link that has lost its last character still signs in', async () => {
  const token = `${BO.slice(1)}_`;
  open(`#${BO.slice(1)}`);
  expect(await answer('signIn', refused('bad-personal-link'))).toMatchObject({ link: `${BO.slice(1)}-` });
  await settled();
  lines[0].take('signIn').answer({ ...PREVIEW, token });
  await lines[0].flush();
  await fireEvent.click(await screen.findByRole('button', { name: 'Sign in as Bo Lee' }));
  expect(await answer('signIn', { ok: true, code, token })).toEqual({ code, link: token, mine: false });
});

test('a damaged or replaced link is explained, and leaves the browser as it was', async () => {
  classCredentials.remember({ code, token: ANN });
  open(`#${BO.slice(9)}`);
  expect(screen.getByText(/link is incomplete or damaged/)).toBeTruthy();
  history.replaceState(null, '', `#${BO}`);
  await fireEvent(window, new Event('hashchange'));
  await answer('signIn', refused('bad-personal-link'));
  expect(screen.getByRole('heading', { name: 'Couldn’t sign you in' })).toBeTruthy();
  expect(screen.queryByText(/incomplete or damaged/)).toBeNull();
  expect(classCredentials.recall(code)?.token).toBe(ANN);
});

test('homework opens as the student whom the browser remembers, and “Not you?” asks for a name', async () => {
  classCredentials.remember({ code, token: ANN });
  open();
  await showCard({ name: 'Ann' });
  expect(nameField()).toBeNull();
  await press('Open homework');
  const request = await answer('beginWorksheet', refused('assignment-closed'));
  expect(request).toEqual({ code, assignment: 1, as: ANN, token: expect.any(String) as string });
  expect(screen.getByRole('alert').textContent).toMatch(/This assignment is closed/);
  await press('Not you? Switch');
  expect(await showCard()).toEqual({ code, assignment: 1 });
  expect(nameField()).toHaveProperty('value', '');
});

test('where links are required, a student who joined by name is told what to do', async () => {
  classCredentials.remember({ code, token: ANN });
  open();
  await showCard({ linksOnly: true });
  expect(screen.getByText(/^You need your personal link/)).toBeTruthy();
  expect(nameField()).toBeNull();
});

test.each([
  [{}, false],
  [{ extended: true }, true],
] as const)('closed homework asks for a name only if a deadline was extended (%j, asks: %s)', async (rest, asks) => {
  open();
  await showCard({ open: false, ...rest });
  expect(nameField() !== null).toBe(asks);
  expect(document.body.textContent).not.toMatch(/finish/);
});

test('the homework page links to a meeting that starts while it is open, until the meeting ends', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const link = () => screen.queryByRole('link', { name: 'Join the meeting' });
  open();
  await showCard();
  expect(link()).toBeNull();
  vi.advanceTimersByTime(60_000);
  await showCard({ meetingOn: true });
  expect(link()?.getAttribute('href')).toBe(`/class/${code}`);
  await fireEvent(document, new Event('visibilitychange'));
  await showCard();
  expect(link()).toBeNull();
});

test('the page sends the student’s token whenever it checks for a meeting', async () => {
  open(`#${BO}`);
  await answer('signIn', PREVIEW);
  await press('Sign in as Bo Lee');
  await answer('signIn', { ok: true, code, token: BO });
  await showCard({ name: 'Bo Lee' });
  await fireEvent(document, new Event('visibilitychange'));
  expect(await showCard({ name: 'Bo Lee' })).toEqual({ code, assignment: 1, as: BO });
});

test('the token of homework that is begun under a typed name becomes the browser’s credential for the class', async () => {
  open();
  await showCard();
  await fireEvent.input(nameField(), { target: { value: 'Ann' } });
  await press('Open homework');
  expect(await answer('beginWorksheet', { ok: true, code, token: ANN })).toMatchObject({ returning: false });
  expect(await showCard({ name: 'Ann' })).toEqual({ code, assignment: 1, as: ANN });
  expect(classCredentials.all(code)).toMatchObject([{ token: ANN, name: 'Ann' }]);
});

test('a student who types her name after somebody else has used her browser continues on her own credential', async () => {
  classCredentials.remember({ code, token: ANN }, 'Ann');
  classCredentials.release(code);
  open();
  await showCard();
  await fireEvent.input(nameField(), { target: { value: 'Ann' } });
  await press('Open homework');
  await answer('beginWorksheet', refused('name-taken', { name: 'Ann' }));
  await press('That’s me');
  expect(await showCard({ name: 'Ann' })).toEqual({ code, assignment: 1, as: ANN });
});

test('the last attempt in a browser is offered only to the student who began it', () => {
  classCredentials.remember({ code, token: ANN }, 'Ann');
  rememberRoomCredential({ code: 'ROOM22', token: ANN });
  rememberAttempt(code, 1, 'ROOM22');
  expect(recallAttempt(code, 1)).toBe('ROOM22');
  classCredentials.remember({ code, token: BO }, 'Bo');
  expect(recallAttempt(code, 1)).toBeNull();
});

test.each([
  ['Yes, that was me', true],
  ['No, that wasn’t me', false],
])('a link’s owner is asked about work under a typed name, and “%s” sends mine: %s', async (button, mine) => {
  open(`#${BO}`);
  await answer('signIn', { ...PREVIEW, typed: { name: 'bo lee', meetings: [2], homework: [] } });
  expect((await screen.findByText(/“bo lee”/)).textContent).toMatch('Meeting 2');
  await press(button);
  expect(await answer('signIn', { ok: true, code, token: BO })).toEqual({ code, link: BO, mine });
});

describe('homework questions that are on screen', () => {
  const question = keyOwnQuestion(paxos.outline, { text: 'How many?', options: ['one', 'two'], answer: 0 });
  const sheetWith = (given) => {
    const quiz = { size: 2, answered: given === null ? 0 : 1, right: 0, current: { id: 'q', question, answer: given } };
    return { ok: true, worksheet: { quiz, solved: [] }, deadline: DEADLINE };
  };

  async function pickTwo() {
    classCredentials.remember({ code, token: BO }, 'Ann');
    open();
    await showCard({ name: 'Ann' });
    await press('Open homework');
    await answer('beginWorksheet', { ok: true, code, token: ANN });
    await answer('worksheet', sheetWith(null));
    await fireEvent.click(await screen.findByRole('button', { name: /two/ }));
    await press(m.question_confirm());
  }

  test.each([
    ['a', 1],
    ['b', 0],
  ])('show a notice only if the stored answer %s came from another device', async (stored, notices) => {
    await pickTwo();
    await answer('worksheet', sheetWith(stored));
    expect(screen.queryAllByText(/already answered on another device/)).toHaveLength(notices);
  });

  test('say why they have closed after the instructor restarted the homework', async () => {
    await pickTwo();
    await answer('worksheet', refused('bad-token'));
    expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('This homework was closed on this device');
    await press(m.assignment_to());
    await showCard();
    expect(nameField()).not.toBeNull();
  });
});
