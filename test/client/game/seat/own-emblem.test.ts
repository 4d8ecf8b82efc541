/** A general's emblem marks one place on their screen. */
import { cleanup } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Night } from '../../../support/march.ts';
import { sit } from '../../support/march-seat.ts';
import { battle, prepare } from '../../support/seated-game.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

/** Where army 2's emblem is drawn, apart from the march's forts. */
const wearers = () =>
  [...document.querySelectorAll('.seat > :not(.top) use[href="#emblem-2"]')].map(
    (emblem) => emblem.closest('[data-seat]')?.dataset.seat ?? (emblem.closest('.badge') ? 'a badge' : 'a flag'),
  );

test('in a battle, it heads the general’s column, and their own army’s officer writes without it', async () => {
  await battle('A2').by('P2', prepare(2)).wait().sit();
  expect(wearers()).toEqual(['A2', 'a flag']);
});

test('on the march, it flies only over the general’s own camp', async () => {
  const night = new Night('first');
  const { wait } = sit(night, 'A2');
  night.dutifully('P2');
  await wait(3000);
  expect(wearers()).toEqual(['a flag']);
});

test('an officer still has their army’s emblem', async () => {
  await battle('P2').sit();
  expect(wearers()).toEqual(['A2', 'a flag', 'a flag']);
});
