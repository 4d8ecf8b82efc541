/** An instructor's link: it waits for a press, and survives mail and chat. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { recallOwnClass, rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import { secretIn } from '#client/accounts/link-secrets.ts';
import { newToken } from '#client/platform/net/new-token.ts';
import DashboardPage from '#client/pages/DashboardPage.svelte';
import WallPage from '#client/pages/WallPage.svelte';
import { refused } from '#shared/wire/refusal.ts';
import { settled } from '../../support/fake-socket.ts';
import { fakeLines, fakeWays } from '../../support/stand-ins.ts';

const code = 'K7Q4MX';
const TOKEN = `${'t'.repeat(31)}_`;
const OTHER = 'o'.repeat(32);
const ENTERED = { ok: true, class: { role: 'instructor' } };

const lines = fakeLines();
fakeWays({ code });

afterEach(() => {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
});

function open(fragment, page = DashboardPage) {
  history.replaceState({ kept: 1 }, '', `/desk/${code}?x=1${fragment}`);
  render(page);
}

const press = (name) => fireEvent.click(screen.getByRole('button', { name }));

/** Answers the requests of the newest connection in turn, and returns their tokens. */
async function answer(...replies) {
  const line = lines.at(-1);
  line.open();
  const tokens = [];
  for (const reply of replies) {
    await settled();
    const taken = line.take('enterClass');
    tokens.push(taken.request.token);
    taken.answer(reply);
    await line.flush();
  }
  await settled();
  return tokens;
}

test.each([
  ['dashboard', DashboardPage],
  ['projector', WallPage],
])('the %s sends and stores nothing until “Continue as the instructor” is pressed', async (_, page) => {
  open(`#${TOKEN}`, page);
  await settled();
  expect([lines.length, recallOwnClass(code)]).toEqual([0, null]);
  expect([location.search + location.hash, history.state]).toEqual(['?x=1', { kept: 1 }]);
  await press('Continue as the instructor');
  await answer(ENTERED);
  expect(recallOwnClass(code)).toEqual({ code, token: TOKEN });
  expect(screen.queryByRole('button', { name: 'Continue as the instructor' })).toBeNull();
});

test('a browser that has this link already is not asked again', () => {
  rememberOwnClass({ code, token: TOKEN });
  open(`#${TOKEN}`);
  expect(screen.queryByRole('button', { name: 'Continue as the instructor' })).toBeNull();
  expect(lines).toHaveLength(1);
});

test('a link works without its last character', async () => {
  open(`#${TOKEN.slice(0, -1)}`);
  await press('Continue as the instructor');
  await answer(refused('bad-token'), ENTERED);
  expect(recallOwnClass(code)?.token).toBe(TOKEN);
});

test.each([
  ['replaced link', refused('bad-token')],
  ['student’s link', { ok: true, class: { role: 'student' } }],
])('a %s does not overwrite the working link that the browser has stored', async (_, reply) => {
  rememberOwnClass({ code, token: OTHER });
  open(`#${TOKEN}`);
  await press('Continue as the instructor');
  await answer(reply);
  expect(screen.getByText(/^This instructor link doesn’t work/)).toBeTruthy();
  expect(recallOwnClass(code)?.token).toBe(OTHER);
});

test('a truncated link is reported as damaged, and removed from the address bar', () => {
  open(`#${TOKEN.slice(0, 12)}`);
  expect(screen.getByText(/^This instructor link is incomplete or damaged/)).toBeTruthy();
  expect(location.hash).toBe('');
});

test('a link that is pasted in place of the code needs no passphrase', async () => {
  open('');
  const value = `My link: https://paxos.example/desk/${code}%23${TOKEN}。`;
  await fireEvent.input(screen.getByLabelText(/code/i), { target: { value } });
  await press('Recover class');
  expect(await answer(ENTERED)).toEqual([TOKEN]);
  expect(recallOwnClass(code)?.token).toBe(TOKEN);
});

test.each([
  [`#${TOKEN}).`, TOKEN],
  [`#${TOKEN}%E3%80%82`, TOKEN],
  [`#${TOKEN}?utm_source=mail`, TOKEN],
  [`#${TOKEN}__`, TOKEN],
  [`%2523${TOKEN.replace('_', '%5F')}`, TOKEN],
  [`#${TOKEN}x`, null],
  ['#content', null],
  ['', null],
])('the token extracted from the link ending “%s” is %s', (text, secret) => {
  expect(secretIn(text)).toBe(secret);
});

test('no new token ends in a character that mail programs drop', () => {
  for (let i = 0; i < 2000; i += 1) expect(newToken()).toMatch(/^[\w-]{31}[a-z\d]$/i);
});
