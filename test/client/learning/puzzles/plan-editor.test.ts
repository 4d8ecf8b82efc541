import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import PlanEditor from '#client/learning/puzzles/PlanEditor.svelte';
import { tap } from '../../support/desk.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const line = (id: string, text: string) => ({ id, text, term: '' });
const plan = [
  { name: 'Officers', term: '', lines: [line('wait', 'Wait for one'), line('propose', 'Propose')] },
  { name: 'Generals', term: '', lines: [line('accept', 'Accept all')] },
];
const wait = [line('one', 'Wait for one'), { id: 'two', text: 'Wait for two', note: 'Tried' }];
const accept = [line('all', 'Accept all'), line('first', 'Accept once')];
const button = (name: string | RegExp) => screen.getByRole('button', { name });

test('a line of a plan shows its choices when pressed, and gets the focus back after a pick or Escape', async () => {
  const onpick = vi.fn<(line: string, choice: string) => void>();
  render(PlanEditor, { plan, choices: { wait, accept }, onpick });
  expect(screen.getAllByRole('button')).toHaveLength(2);
  const waits = button('Wait for one');
  const accepts = button('Accept all');
  await tap(accepts);
  await tap(waits);
  const choices = within(screen.getByRole('group'));
  expect(choices.getByRole('button', { current: true }).textContent).toContain('Wait for one');
  await tap(button('Wait for two Tried'));
  expect(onpick.mock.calls).toEqual([['wait', 'two']]);
  expect([screen.queryByRole('group'), document.activeElement]).toEqual([null, waits]);

  await tap(accepts);
  await fireEvent.keyDown(button('Accept once'), { key: 'Escape' });
  expect([screen.queryByRole('group'), document.activeElement]).toEqual([null, accepts]);
});

test('a plan’s only editable line shows its choices at once, and a phone hides the rest until “Whole plan”', async () => {
  vi.spyOn(window, 'matchMedia').mockReturnValue(
    Object.assign(new EventTarget(), { matches: false }) as MediaQueryList,
  );
  render(PlanEditor, { plan, choices: { accept }, faulty: ['accept'], onpick: () => undefined });
  expect(within(screen.getByRole('group', { name: 'At fault: Accept all' })).getAllByRole('button')).toHaveLength(2);
  expect(screen.queryByText('Propose')).toBeNull();
  await tap(button('Whole plan'));
  expect(screen.queryByText('Propose')).not.toBeNull();
});
