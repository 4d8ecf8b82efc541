import { cleanup, render, screen } from '../../support/render.ts';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { library } from '#client/replay/library/library.ts';
import type { StoredBody } from '#client/replay/library/stored-session.ts';
import ReplayPage from '#client/pages/ReplayPage.svelte';
import { exampleText } from '../../../support/example-text.ts';
import { fakeJudge, fakeWays } from '../../support/stand-ins.ts';

fakeJudge('never');
fakeWays({ id: 'some' });

/** What this browser keeps of the session; null: nothing. */
let body: StoredBody | null;
beforeEach(() => {
  vi.spyOn(library, 'find').mockImplementation(() =>
    Promise.resolve(
      body && { card: { id: 'some', origin: 'file', name: 'My game.jsonl', armies: 3, seat: null } as never, body },
    ),
  );
});

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

test('a game that this browser has stored opens with its result', async () => {
  body = { kind: 'record', text: exampleText('story-crossing') };
  render(ReplayPage);
  expect(screen.getByRole('status').textContent).toBe('Opening the game…');
  expect(await screen.findByRole('slider')).toBeTruthy();
  expect(screen.getByText('Paxos, 3 armies')).toBeTruthy();
  expect(await screen.findByRole('heading', { name: /07:00/ })).toBeTruthy();
});

test('a game that this browser doesn’t have shows an error, with a link to Past games', async () => {
  body = null;
  render(ReplayPage);
  expect((await screen.findByRole('alert')).textContent).toBe('This browser doesn’t have this game.');
  expect(screen.getByRole('link', { name: 'Go to past games' }).getAttribute('href')).toBe('/replay');
});

test('a malformed record shows an error with its line number instead of a replay', async () => {
  const [header = ''] = exampleText('story-crossing').split('\n');
  body = { kind: 'record', text: `${header}\nnonsense\n` };
  render(ReplayPage);
  expect((await screen.findByRole('alert')).textContent).toMatch(/Line 2/);
  expect(screen.queryByRole('slider')).toBeNull();
});

test('the URL is updated once the playhead stops, and only occasionally while it moves', async () => {
  history.replaceState(null, '', '?at=0');
  body = { kind: 'record', text: exampleText('story-crossing') };
  render(ReplayPage);
  await screen.findByRole('slider');
  vi.useFakeTimers();
  const write = vi.spyOn(history, 'replaceState');
  const on = (milliseconds: number): void => {
    window.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }));
    flushSync();
    vi.advanceTimersByTime(milliseconds);
  };
  for (let i = 0; i < 10; i += 1) on(100);
  expect(write).not.toHaveBeenCalled();
  on(400);
  expect(write).toHaveBeenCalledTimes(1);
  for (let i = 0; i < 25; i += 1) on(100);
  expect(write).toHaveBeenCalledTimes(2);
  write.mockRestore();
});
