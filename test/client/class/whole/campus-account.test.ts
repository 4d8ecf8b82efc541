/** What the page does when a campus sign-in has grown old, or its owner has left. */
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import OpenClass from '#client/class/whole/dashboard/OpenClass.svelte';
import SignedIn from '#client/class/people/access/SignedIn.svelte';
import NewClassDialog from '#client/class/material/NewClassDialog.svelte';
import SignInPage from '#client/pages/SignInPage.svelte';
import * as base from '#client/platform/browser/base.ts';
import { isTiedHere, rememberAccount } from '#client/accounts/campus-account.ts';
import { continueSignIn, signOutAccount, takeSignInResponse } from '#client/accounts/sign-in.ts';
import { refused } from '#shared/wire/refusal.ts';
import { settled } from '../../support/fake-socket.ts';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { fakeLines, fakeWays } from '../../support/stand-ins.ts';

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
const SIGN_OUT = 'https://login.example.edu/logout?id_token_hint=eyJ';

const lines = fakeLines();
const { goToDashboard } = fakeWays();

beforeEach(() => void vi.spyOn(base, 'HAS_SIGN_IN', 'get').mockReturnValue(true));
afterEach(() => {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', '/');
});

const press = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
const signOutLink = () => screen.queryByRole('link', { name: 'Sign out of campus account' })?.getAttribute('href');

/** Answers the request on the newest connection, and returns it. */
async function answer(name, reply) {
  await tick();
  const line = lines.at(-1);
  line.open();
  await settled();
  const taken = line.take(name);
  taken.answer(reply);
  await line.flush();
  await tick();
  return taken.request;
}

function comeBack(): void {
  sessionStorage.setItem('sign-in', JSON.stringify({ purpose: { kind: 'teach' }, to: '/desk', flow: 'flow' }));
  history.replaceState(null, '', '/sign-in?code=a');
}

test('with an expired sign-in, starting a class that isn’t linked to the account must be confirmed each time', async () => {
  rememberAccount({ label: 'prof', proof: 'old', classes: [], started: [] });
  render(OpenClass);
  for (const times of [1, 2]) {
    await press('Start a class');
    expect(await answer('openClass', refused('cannot-tie'))).toMatchObject({ proof: 'old', mustTie: true });
    expect(screen.getByRole('status').textContent).toContain('Your sign-in is too old');
    expect(screen.getByRole('button', { name: 'Sign in again' })).toBeTruthy();
    await press('Start without tying it');
    expect(await answer('openClass', { ok: true, ...PLACE })).toMatchObject({ mustTie: false });
    expect([goToDashboard.mock.calls.length, isTiedHere(PLACE)]).toEqual([times, false]);
  }
});

test('with a stale sign-in, Enter in the copy dialog doesn’t default to “Start without tying it”', async () => {
  rememberAccount({ label: 'prof', proof: 'old', classes: [], started: [] });
  const file = { material: { meetings: [], homework: [], lessons: [] }, pictures: {} };
  render(NewClassDialog, { title: 'Copy', file, onclose: () => undefined });
  await fireEvent.input(screen.getByLabelText(/passphrase/i), { target: { value: 'a long enough passphrase' } });
  await press(/^Create/);
  expect(await answer('openClass', refused('cannot-tie'))).toMatchObject({ mustTie: true });
  const submits = [...document.querySelectorAll('form button')].filter(({ type }) => type === 'submit');
  expect(submits.map(({ textContent }) => textContent.trim())).toEqual([
    expect.stringMatching(/^Create/),
    'Start without tying it',
  ]);
});

test.each([SIGN_OUT, undefined])('signing out offers the provider’s own page, if it has one: %s', async (signOut) => {
  comeBack();
  takeSignInResponse();
  const done = continueSignIn();
  await answer('finishSignIn', { ok: true, to: '/desk', proof: 'proof', label: 'prof', signOut });
  await answer('accountClasses', { ok: true, classes: [] });
  expect(await done).toBe('done');
  render(SignedIn, { code: '' });
  expect(signOutLink()).toBeUndefined();
  cleanup();
  signOutAccount();
  render(SignedIn, { code: '' });
  expect(signOutLink()).toBe(signOut);
  expect(Object.values(localStorage).join()).toBe('on');
});

test.each(['old-login', 'other-tenant'])(
  'a sign-in that is refused as %s offers the provider’s sign-out page',
  async (code) => {
    comeBack();
    render(SignInPage);
    await answer('finishSignIn', refused(code, { signOut: SIGN_OUT }));
    await screen.findByRole('heading', { name: 'You aren’t signed in' });
    expect(signOutLink()).toBe(SIGN_OUT);
  },
);
