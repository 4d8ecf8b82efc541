/** The page on which a student builds the argument for safety. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { LINKS } from '#client/protocols/paxos/course/argument.ts';
import Argument from '#client/protocols/paxos/course/Argument.svelte';
import { tap } from '../../support/desk.ts';

afterEach(() => {
  cleanup();
  progress.clear();
  sessionStorage.clear();
});

const RIGHT = ['07:00', '07:00', 'overlap', 'reports', 'promise', 'highest'];
const options = () => [...document.querySelectorAll('[data-move]')];
const choose = (id) => tap(document.querySelector(`[data-move="${id}"]`));
const hasStar = () => screen.queryByText('Built without a mistake') !== null;

test('six right answers earn the star, and leave the whole argument on the page', async () => {
  render(Argument);
  for (const id of RIGHT) await choose(id);
  expect(hasStar()).toBe(true);
  expect(document.querySelector('ol.card').textContent).toMatch(/share a general.*reports.*promise.*highest report/s);
  expect(progress.finished('argument')).toEqual({ best: 6, goals: 6 });
});

const byLength = (all) => all.toSorted((a, b) => a.textContent.length - b.textContent.length);

test.each([
  ['from the top', (all) => all],
  ['from the bottom', (all) => all.toReversed()],
  ['from the middle', ([first, ...rest]) => [...rest, first]],
  ['from the longest', (all) => byLength(all).toReversed()],
  ['from the shortest', byLength],
])('trying the options in turn %s finishes the page, but earns no star', async (_, inOrder) => {
  render(Argument);
  for (const right of RIGHT) {
    const ids = inOrder(options()).map(({ dataset }) => dataset.move);
    for (const id of ids.slice(0, ids.indexOf(right) + 1)) await choose(id);
  }
  expect([progress.isDone('argument'), hasStar()]).toEqual([true, false]);
});

test('the second half of a double tap does not answer the next question', async () => {
  render(Argument);
  for (const id of RIGHT) {
    await choose(id);
    for (const option of options()) await fireEvent.click(option, { detail: 2 });
  }
  expect(progress.finished('argument')).toEqual({ best: 6, goals: 6 });
});

test('a reload does not erase a mistake', async () => {
  render(Argument);
  await choose('08:00');
  cleanup();
  render(Argument);
  for (const id of RIGHT) await choose(id);
  expect(progress.finished('argument')).toEqual({ best: 5, goals: 6 });
});

test('the game of each wrong link either replaces the chosen time or never chooses it', () => {
  const refuted = LINKS.flatMap(({ claims }) => claims.filter(({ refutation }) => refutation !== undefined));
  const outcomes = refuted.map(({ id, refutation }) => [
    id,
    refutation.game.flatMap(({ value, verdict }) => (verdict === undefined ? [] : [value])).join(' '),
  ]);
  expect(Object.fromEntries(outcomes)).toEqual({
    everyone: '07:00 08:00',
    announced: '07:00 08:00',
    knows: '08:00',
    blocks: '',
    ordered: '07:00 08:00',
    once: '',
    first: '07:00 09:00',
    commonest: '07:00 09:00',
  });
});
