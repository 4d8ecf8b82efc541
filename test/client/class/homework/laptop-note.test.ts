import { afterEach, expect, test } from 'vitest';
import LaptopNote from '#client/class/homework/assign/LaptopNote.svelte';
import { cleanup, render } from '../../support/render.ts';

afterEach(cleanup);

test('the warning that homework needs a server moves from a card to the dialog over it, and back', async () => {
  const card = render(LaptopNote);
  const dialog = render(LaptopNote);
  const warns = ({ container }) => container.textContent.includes('Homework needs a server');
  await expect.poll(() => [card, dialog].map(warns)).toEqual([false, true]);
  dialog.unmount();
  await expect.poll(() => warns(card)).toBe(true);
});
