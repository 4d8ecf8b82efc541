/** The page on which a student builds the argument for safety. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { LINKS } from '#client/protocols/paxos/course/argument.ts';
import Argument from '#client/protocols/paxos/course/Argument.svelte';
import { page, tap } from '../../support/desk.ts';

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
  expect(document.querySelector('ol.card').textContent).toMatch(
    /share a general.*reports.*promise.*highest-numbered report/s,
  );
  expect(progress.finished('argument')).toEqual({ best: 6, goals: 6 });
});

test('a right answer is ticked beneath the picture, and no verdict stands above the next question', async () => {
  render(Argument);
  const ticked = () => [...document.querySelectorAll('.so-far li')].map(({ textContent }) => textContent);
  await choose('07:00');
  expect(ticked()).toEqual(['#3 must carry 07:00.']);
  for (const id of ['07:00', 'overlap']) await choose(id);
  expect(ticked()).toEqual(['Any two majorities share a general.']);
  expect(page()).not.toContain('Correct');
});

/** Answers every link wrongly in both ways, and notes the table, its outlined cells and the explanation of each. */
async function refutations() {
  render(Argument);
  for (const id of RIGHT.slice(0, 2)) await choose(id);
  const shown = {};
  for (const right of RIGHT.slice(2)) {
    for (const id of options().map(({ dataset }) => dataset.move)) {
      if (id === right) continue;
      await choose(id);
      const cited = [...document.querySelectorAll('.cited')].map((cell) => {
        const { cellIndex, parentElement } = cell.closest('td');
        const detail = cell.querySelector('.full')?.textContent.replaceAll(/\s/g, ' ') ?? '';
        return `#${parentElement.dataset.round} general ${cellIndex}: ${detail}`;
      });
      shown[id] = {
        table: screen.getByRole('table').textContent,
        cited,
        words: screen.getByRole('status').textContent,
      };
    }
    await choose(right);
  }
  return shown;
}

test('each wrong link draws a game of its own, with the reports that its explanation points to', async () => {
  const shown = await refutations();
  expect(new Set(Object.values(shown).map(({ table }) => table)).size).toBe(8);
  expect(shown.everyone.cited).toEqual(['#3 general 1: reports nothing']);
  expect(shown.announced.table).toContain('Too few promises');
  expect(shown.ordered.cited).toEqual(['#2 general 3: came late', '#3 general 3: reports nothing']);
  expect(shown.first.cited).toEqual(['#3 general 1: reports #1 09:00']);
  expect(shown.commonest.cited).toEqual(['#3 general 1: reports #1 09:00', '#3 general 3: reports #2 07:00']);
});

test('a wrong link about the shared general is explained by general 3, whom the question’s picture shares', async () => {
  const shown = await refutations();
  for (const id of ['knows', 'blocks', 'ordered']) {
    expect(shown[id].words).toMatch(/Here (only )?general 3/);
    expect(shown[id].cited[0]).toContain('general 3');
  }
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
