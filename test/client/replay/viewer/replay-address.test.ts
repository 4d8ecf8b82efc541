import { cleanup, render, screen } from '../../support/render.ts';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { replayTargetIn, searchWith } from '#client/replay/viewer/address.ts';
import OpenSession from '#client/pages/OpenSession.svelte';
import { exampleSession, ownSession } from '../../support/replays.ts';
import { fakeJudge } from '../../support/stand-ins.ts';

fakeJudge('never');

const session = exampleSession('story-crossing');

describe('the replay position in the URL', () => {
  test('is parsed into an event number and a viewpoint', () => {
    expect(replayTargetIn('?at=46&as=P1', session)).toEqual({ seq: 46, as: 'P1' });
    expect(replayTargetIn('', session)).toEqual({ seq: 0, as: 'all' });
  });

  test.each([
    ['?at=9999', { seq: 57, as: 'all' }],
    ['?at=-4', { seq: 0, as: 'all' }],
    ['?at=12.7', { seq: 12, as: 'all' }],
    ['?at=Infinity&as=A3', { seq: 0, as: 'A3' }],
    ['?at=soon&as=P9', { seq: 0, as: 'all' }],
    ['?at=&as=', { seq: 0, as: 'all' }],
  ] as const)('is clamped or reset if it is invalid: %s', (search, place) => {
    expect(replayTargetIn(search, session)).toEqual(place);
  });

  test('is always from the player’s own seat if only their log is available', () => {
    const own = ownSession('story-crossing', 'A2');
    expect(replayTargetIn('?at=99&as=P1', own)).toEqual({ seq: own.log.events.length, as: 'A2' });
  });

  test('is written without changing other parameters', () => {
    expect(searchWith('?key=x&at=3&as=P1', { seq: 7, as: 'all' })).toBe('?key=x&at=7');
    expect(searchWith('?at=3', { seq: 0, as: 'all' })).toBe('?at=0');
  });
});

describe('the page of a session', () => {
  beforeEach(() => {
    vi.useFakeTimers();
    history.replaceState(null, '', '/replay/story-crossing?at=46');
  });

  afterEach(() => {
    cleanup();
    vi.useRealTimers();
    history.replaceState(null, '', '/');
  });

  const where = () => screen.getByText(/^Move \d+ of \d+$/).textContent;

  function press(key: string): void {
    window.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    flushSync();
  }

  test('opens where its address says', () => {
    render(OpenSession, { id: 'story-crossing', session, name: 'Crossing' });
    expect(where()).toBe('Move 20 of 25');
  });

  test.each([
    ['story-crossing', '', 25],
    ['story-stubborn', '', 20],
    ['story-stubborn', '?at=0', 0],
  ])('%s%s opens at move %i', (id, search, move) => {
    history.replaceState(null, '', `/replay/${id}${search}`);
    render(OpenSession, { id, session: exampleSession(id), name: id });
    expect(where()).toContain(`Move ${move} of`);
  });

  test('writes its position to the URL, once for a burst of moves', () => {
    const written = vi.spyOn(history, 'replaceState');
    render(OpenSession, { id: 'story-crossing', session, name: 'Crossing' });
    for (let i = 0; i < 20; i += 1) press('ArrowLeft');
    press('Home');
    press('End');
    vi.advanceTimersByTime(1000);
    expect(location.search).toBe('?at=57');
    expect(written).toHaveBeenCalledOnce();
    written.mockRestore();
  });

  test('follows the browser’s Back button', () => {
    render(OpenSession, { id: 'story-crossing', session, name: 'Crossing' });
    history.replaceState(null, '', '/replay/story-crossing?at=12&as=A2');
    window.dispatchEvent(new PopStateEvent('popstate'));
    flushSync();
    expect(screen.getByRole<HTMLSelectElement>('combobox', { name: 'View as' }).value).toBe('A2');
    expect(where()).toMatch(/^Move [1-9] of/);
  });
});
