/** Who a browser is at a homework's address: by personal link, by its class credential, or by name. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { declineDeletion, leaveSideLines } from '../../support/signing-out.ts';
import { m } from '#messages';
import { recallRoomCredential } from '#client/platform/net/credentials.ts';
import { classCredentials, rememberAttemptRoom, rememberVouched } from '#client/accounts/student-credentials.ts';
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
const LINK = 'l'.repeat(32);
const BY_LINK = { code, by: { kind: 'link', secret: LINK } };
const DEADLINE = { until: null, open: true, now: 0 };
const CARD = { assignment: 1, title: null, ...DEADLINE, task: { kind: 'puzzles', puzzles: [] } } as const;
const PREVIEW = { ok: true, name: 'Bo Lee', in: false } as const;
const SIGNED_IN = { ...PREVIEW, in: true } as const;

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

/** Answers the request on the connection that has it, and returns it. */
async function answer<Name extends RequestName>(name: Name, reply: Answer<Name>) {
  await tick();
  for (const line of lines) line.open();
  await settled();
  const line = lines.findLast(({ asked }) => asked[0] === name) ?? expect.fail(`nobody asks for ${name}`);
  const taken = line.take(name);
  taken.answer(reply);
  await line.flush();
  await tick();
  return taken.request;
}

const showCard = (rest: Partial<AssignmentCard> = {}) =>
  answer('assignment', {
    ok: true,
    assignment: { ...CARD, ...(rest.name && { yours: true }), ...rest } as AssignmentCard,
  });
const showForm = () => answer('look', { ok: true, home: code, class: { code, locked: false, joining: 'anybody' } });
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const nameField = () => screen.queryByLabelText('Your name');
const allStored = () => JSON.stringify([localStorage, sessionStorage].map(Object.entries));

function open(fragment = ''): void {
  history.replaceState(null, '', `/class/${code}/assignment/1${fragment}`);
  render(AssignmentPage);
}

test('a personal link signs in a token of the browser’s own, and signs out the student whose link was opened before', async () => {
  rememberVouched({ code, token: ANN }, 'Ann');
  rememberAttemptRoom({ code, token: ANN }, 'ROOM22');
  localStorage.setItem(`outbox/${code}/${ANN}`, '[{"id":"1"}]');
  open(`#${LINK}).`);
  expect(location.hash).toBe('');
  expect(await answer('signIn', PREVIEW)).toEqual({ ...BY_LINK, preview: true, token: ANN });
  await press('Sign in as Bo Lee');
  await answer('signIn', PREVIEW);
  const { token, ...rest } = await answer('signIn', SIGNED_IN);
  expect(rest).toEqual(BY_LINK);
  expect(await answer('revokeToken', { ok: true })).toEqual({ code, token: ANN });
  expect(await showCard({ name: 'Bo Lee' })).toEqual({ code, assignment: 1, as: token });
  for (const secret of [ANN, LINK]) expect(allStored()).not.toContain(secret);
  expect(recallRoomCredential('ROOM22')).toBeNull();

  leaveSideLines();
  await press('Sign out');
  await press('Yes, sign out');
  await declineDeletion();
  expect(await answer('revokeToken', { ok: true })).toEqual({ code, token });
  await showCard();
  expect(nameField()).not.toBeNull();
  expect(allStored()).not.toContain(token);
});

test.each([
  ['the link’s student', { own: true }, true],
  ['another student', {}, false],
])('a browser that has joined by name as %s keeps its token for the link: %j, %s', async (_, preview, keeps) => {
  classCredentials.remember({ code, token: ANN }, 'Ann');
  open(`#${LINK}`);
  await answer('signIn', { ...PREVIEW, ...preview });
  await press('Sign in as Bo Lee');
  await answer('signIn', { ...PREVIEW, ...preview });
  expect((await answer('signIn', SIGNED_IN)).token === ANN).toBe(keeps);
  expect(classCredentials.all(code).map(({ token }) => token)).toContain(ANN);
});

test('a link that an earlier release stored as the token goes on without a press', async () => {
  localStorage.setItem(`link/${code}`, LINK);
  classCredentials.remember({ code, token: LINK });
  open(`#${LINK}`);
  await answer('signIn', SIGNED_IN);
  expect(await showCard({ name: 'Bo Lee' })).toMatchObject({ as: LINK });
});

test('an opened link survives a reload, and is deleted if it is declined', async () => {
  open(`#${LINK}`);
  await answer('signIn', PREVIEW);
  cleanup();
  dispatchEvent(new Event('pagehide'));
  open();
  await answer('signIn', PREVIEW);
  await press('Continue without the link');
  expect(await showCard()).toEqual({ code, assignment: 1 });
  expect(allStored()).not.toContain(LINK);
});

test('a link that has lost its last character still signs in', async () => {
  const cut = LINK.slice(1);
  open(`#${cut}`);
  expect(await answer('signIn', refused('bad-personal-link'))).toMatchObject({ by: { secret: `${cut}-` } });
  await answer('signIn', PREVIEW);
  await press('Sign in as Bo Lee');
  expect(await answer('signIn', SIGNED_IN)).toMatchObject({ by: { secret: `${cut}_` } });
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
  expect(request).toEqual({ code, assignment: 1, token: ANN });
  expect(screen.getByRole('alert').textContent).toMatch(/This assignment is closed/);
  await press('Not you? Switch');
  expect(await showCard()).toEqual({ code, assignment: 1 });
  expect(nameField()).toHaveProperty('value', '');
});

test.each([
  [{}, /This assignment is closed\. (?!You can continue)/],
  [{ extended: true }, /only if your instructor has given you an extension/],
] as const)('closed homework with %j says so above the form', async (rest, words) => {
  open();
  await showCard({ open: false, ...rest });
  await showForm();
  expect([screen.getByRole('alert').textContent, nameField() !== null]).toEqual([expect.stringMatching(words), true]);
});

test('the homework page links to a meeting that starts while it is open, until the meeting ends', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const link = () => screen.queryByRole('link', { name: 'Join the meeting' });
  classCredentials.remember({ code, token: ANN });
  open();
  await showCard({ name: 'Ann' });
  expect(link()).toBeNull();
  vi.advanceTimersByTime(60_000);
  expect(await showCard({ name: 'Ann', meetingOn: true })).toMatchObject({ as: ANN });
  expect(link()?.getAttribute('href')).toBe(`/class/${code}`);
  await fireEvent(document, new Event('visibilitychange'));
  await showCard();
  expect(link()).toBeNull();
});

test('a name on a homework’s page joins the class from home, and the homework then opens with that token', async () => {
  open();
  await showCard();
  await showForm();
  await fireEvent.input(nameField(), { target: { value: 'Ann' } });
  await press('Next');
  expect(await answer('attend', { ok: true, code, token: ANN })).toMatchObject({ name: 'Ann', fromHome: true });
  expect(await showCard({ name: 'Ann' })).toEqual({ code, assignment: 1, as: ANN });
});

test('a student whose browser somebody else has used continues on her own credential', async () => {
  classCredentials.remember({ code, token: ANN }, 'Ann');
  classCredentials.release(code);
  open();
  await showCard();
  await showForm();
  await press('Continue as Ann');
  expect(await showCard({ name: 'Ann' })).toEqual({ code, assignment: 1, as: ANN });
});

test('a browser that was signed out elsewhere asks under its name with a new token, and deletes its queued answers', async () => {
  classCredentials.remember({ code, token: ANN }, 'Ann');
  localStorage.setItem(`outbox/${code}/${ANN}`, '[{"id":"1"}]');
  open();
  await showCard();
  await press('Sign in again');
  await showCard();
  await showForm();
  expect(await answer('attend', refused('enter-pin'))).toMatchObject({ name: 'Ann' });
  expect(allStored()).not.toContain(ANN);
});

test('a worksheet that an earlier release left open goes on with the class’s token, before any PIN is asked for', async () => {
  classCredentials.remember({ code, token: ANN }, 'Ann');
  sessionStorage.setItem(`worksheet/${code}/1/${ANN}`, BO);
  open();
  await showCard({ name: 'Ann', needsPin: true });
  expect(await answer('worksheet', refused('no-worksheet'))).toEqual({ code, assignment: 1, token: ANN });
  await showCard({ name: 'Ann', needsPin: true });
  expect(await screen.findByRole('heading', { name: 'Choose a PIN' })).toBeTruthy();
});

test.each([
  ['Yes, that was me', true],
  ['No, that wasn’t me', false],
])('a link’s owner is asked about work under a typed name, and “%s” sends mine: %s', async (button, mine) => {
  open(`#${LINK}`);
  await answer('signIn', { ...PREVIEW, typed: { name: 'bo lee', meetings: [2], homework: [] } });
  expect((await screen.findByText(/“bo lee”/)).textContent).toMatch('Meeting 2');
  await press(button);
  expect(await answer('signIn', SIGNED_IN)).toMatchObject({ ...BY_LINK, mine });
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
    await answer('beginWorksheet', { ok: true });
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

  test.each([
    ['no-worksheet', 'This homework starts again'],
    ['bad-token', 'You’ve been signed out on this device'],
  ] as const)('say why they have closed after the refusal %s', async (refusal, heading) => {
    await pickTwo();
    await answer('worksheet', refused(refusal));
    expect(screen.getByRole('heading', { level: 1 }).textContent).toBe(heading);
  });
});
