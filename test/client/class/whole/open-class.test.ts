import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { refused } from '#shared/wire/refusal.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { secretIn } from '#client/accounts/link-secrets.ts';
import {
  forgetOwnClass,
  linkOf,
  replacementToken,
  ownClasses,
  recallOwnClass,
  rememberOwnClass,
  useReplacementToken,
} from '#client/accounts/instructor-credentials.ts';
import { openClass } from '#client/class/people/access/open-class.ts';
import OpenClass from '#client/class/whole/dashboard/OpenClass.svelte';
import BackLinks from '#client/pages/home/BackLinks.svelte';
import OwnClassesPage from '#client/pages/OwnClassesPage.svelte';
import NoLink from '#client/class/people/access/NoLink.svelte';
import { fakeLines, fakeWays } from '../../support/stand-ins.ts';

const lines = fakeLines();
const { goToDashboard } = fakeWays();

const CODE = 'K7Q4MX';
const TOKEN = 't'.repeat(32);
const NEW = 'n'.repeat(32);

/** The line of the last request, with a server at its other end. */
async function answering(): Promise<FakeLine> {
  const line = lines.at(-1) ?? new FakeLine();
  line.open();
  await settled();
  return line;
}

beforeEach(() => {
  localStorage.clear();
  history.replaceState(null, '', `/desk/${CODE}`);
});
afterEach(() => {
  cleanup();
  useReplacementToken(CODE);
  vi.clearAllMocks();
});

test('an unanswered request to open a class is retried with the same token, and the next class gets a new one', async () => {
  const ask = async (answered: boolean): Promise<string> => {
    const reply = openClass('');
    const line = await answering();
    const { request, answer } = line.take('openClass');
    expect(Object.keys(request)).toEqual(['token', 'plan']);
    if (answered) {
      answer({ ok: true, code: CODE, token: request.token });
      await line.flush();
    } else line.drop();
    expect((await reply).ok).toBe(answered);
    return request.token;
  };
  const first = await ask(false);
  expect(await ask(true)).toBe(first);
  expect(recallOwnClass(CODE)).toEqual({ code: CODE, token: first });
  expect(await ask(true)).not.toBe(first);
});

test('the server password is asked for only after a refusal, and then the dashboard opens', async () => {
  render(OpenClass);
  expect(screen.queryByLabelText('Server password')).toBeNull();
  await fireEvent.click(screen.getByRole('button', { name: 'Start a class' }));
  const first = await answering();
  first.take('openClass').answer(refused('wrong-password'));
  await first.flush();
  await tick();
  const password = screen.getByLabelText('Server password');
  expect(document.activeElement).toBe(password);
  await fireEvent.input(password, { target: { value: 'sesame' } });
  await fireEvent.click(screen.getByRole('button', { name: 'Start a class' }));
  const second = await answering();
  const { request, answer } = second.take('openClass');
  expect(request).toMatchObject({ password: 'sesame' });
  answer({ ok: true, code: CODE, token: TOKEN });
  await second.flush();
  expect(goToDashboard).toHaveBeenCalledWith(CODE);
  expect(recallOwnClass(CODE)?.token).toBe(TOKEN);
});

test('the instructor link contains the class’s code and token', () => {
  const link = new URL(linkOf({ code: CODE, token: TOKEN }));
  expect([link.pathname, secretIn(link.hash)]).toEqual([`/desk/${CODE}`, TOKEN]);
});

test('replacementToken returns the same pending token until useReplacementToken makes it the class’s token', () => {
  rememberOwnClass({ code: CODE, token: TOKEN });
  const next = replacementToken(CODE);
  expect(replacementToken(CODE)).toBe(next);
  expect(recallOwnClass(CODE)?.token).toBe(TOKEN);
  expect(useReplacementToken(CODE)).toEqual({ code: CODE, token: next });
  expect(recallOwnClass(CODE)?.token).toBe(next);
  expect(useReplacementToken(CODE)).toBeNull();
});

test('a token that another tab stores replaces the one that this tab remembers', () => {
  rememberOwnClass({ code: CODE, token: TOKEN });
  localStorage.setItem(`desk/${CODE}`, NEW);
  expect(recallOwnClass(CODE)?.token).toBe(NEW);
});

test('a lost instructor link is recovered with the class’s passphrase', async () => {
  const onrecovered = vi.fn();
  render(NoLink, { code: CODE, onrecovered });
  const again = () => fireEvent.click(screen.getByRole('button', { name: 'Recover class' }));
  const passphrase = screen.getByLabelText('Class passphrase');
  const asked = lines.length;
  await again();
  await tick();
  expect(lines).toHaveLength(asked);
  expect(document.activeElement).toBe(passphrase);
  await fireEvent.input(passphrase, { target: { value: 'swordfish' } });
  await again();
  const line = await answering();
  const { request, answer } = line.take('recover');
  expect(request).toMatchObject({ code: CODE, passphrase: 'swordfish' });
  answer({ ok: true });
  await line.flush();
  expect(onrecovered).toHaveBeenCalledWith({ code: CODE, token: request.token });
  expect(recallOwnClass(CODE)?.token).toBe(request.token);
});

test('a malformed class code marks the code field as invalid, and not the passphrase', async () => {
  render(NoLink, { code: CODE, onrecovered: () => undefined });
  await fireEvent.input(screen.getByLabelText('Class code'), { target: { value: 'abc' } });
  await fireEvent.click(screen.getByRole('button', { name: 'Recover class' }));
  await tick();
  expect(screen.getByLabelText('Class code').getAttribute('aria-invalid')).toBe('true');
  expect(screen.getByLabelText('Class passphrase').getAttribute('aria-invalid')).toBe('false');
});

test('the browser links to the classes that it opened, lists the latest first, and can forget one', () => {
  const links = () => screen.queryAllByRole('link', { name: /class/ }).map((one) => one.getAttribute('href'));
  render(BackLinks);
  expect(links()).toEqual([]);
  cleanup();
  rememberOwnClass({ code: CODE, token: TOKEN });
  render(BackLinks);
  expect(links()).toEqual([`/desk/${CODE}`]);
  cleanup();
  rememberOwnClass({ code: 'CLASS2', token: TOKEN });
  rememberOwnClass({ code: CODE, token: NEW });
  render(BackLinks);
  expect(links()).toEqual(['/desk']);
  expect(ownClasses()).toEqual([CODE, 'CLASS2']);
  forgetOwnClass(CODE);
  expect(ownClasses()).toEqual(['CLASS2']);
});

test('the list of classes links to this browser’s classes, and has a form to recover another', async () => {
  render(OwnClassesPage);
  expect(screen.getByRole('button', { name: 'Start a class' })).toBeTruthy();
  cleanup();
  rememberOwnClass({ code: CODE, token: TOKEN });
  render(OwnClassesPage);
  expect(screen.getByRole('link', { name: 'K7Q 4MX' }).getAttribute('href')).toBe(`/desk/${CODE}`);
  await fireEvent.click(screen.getByRole('button', { name: 'Recover class' }));
  await settled();
  expect(screen.getByLabelText('Class code').getAttribute('aria-invalid')).toBe('true');
});
