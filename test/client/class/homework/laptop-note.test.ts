import { afterEach, expect, test } from 'vitest';
import LaptopNote from '#client/class/homework/assign/LaptopNote.svelte';
import { cleanup, render } from '../../support/render.ts';

afterEach(cleanup);

test('the warning that homework needs a server comes only before a real class’s first homework', () => {
  const views = [{ assignments: [] }, { assignments: [{ assignment: 1 }] }, { assignments: [], rehearsal: 'on' }];
  const warns = (view) => render(LaptopNote, { view }).container.textContent.includes('Homework needs a server');
  expect(views.map(warns)).toEqual([true, false, false]);
});
