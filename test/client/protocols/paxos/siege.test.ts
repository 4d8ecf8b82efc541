/** The course's attack on the finished Paxos. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import { tabStorage } from '#client/platform/browser/storage.ts';
import kit from '#client/protocols/paxos/puzzles/kit.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { seedsFrom } from '../../../support/seeds.ts';

// There is no worker here.
beforeEach(() => void vi.spyOn(PuzzleSearch.prototype, 'start').mockReturnValue(() => undefined));
afterEach(() => {
  cleanup();
  progress.clear();
  sessionStorage.clear();
});

const open = () => render(kit.Impossible, { kit });
const textOf = (selector) => document.querySelector(selector).textContent;
const press = (name) => fireEvent.click(screen.getByRole('button', { name }));
async function play(moves) {
  for (const move of moves.split(' ')) await fireEvent.click(document.querySelector(`[data-move=${move}]`));
}

test('the page that introduces Paxos opens with only a board and three short rules', () => {
  open();
  const rules = [...document.querySelectorAll('.say li')].map(({ textContent }) => textContent);
  expect(rules).toHaveLength(3);
  expect(rules.join(' ').split(' ').length).toBeLessThan(30);
  expect([document.querySelector('.say p'), document.querySelectorAll('.puzzle').length]).toEqual([null, 1]);
});

test('“Attack this plan” starts from the position that the introduction shows', async () => {
  const cards = () =>
    [...document.querySelectorAll('[data-seat] .lines, .envelope :is(b, small, i)')].map((one) => one.textContent);
  open();
  const revealed = cards();
  expect(textOf('.lines .chosen')).toBe('#2 07:00');
  await press('Attack this plan');
  expect(cards()).toEqual(revealed);
});

test('Paxos holds against the red army, and falls to one broken rule', async () => {
  open();
  await press('Attack this plan');
  await play('d13');
  expect(textOf('.say')).toContain('Accepting #2 also promised #2');
  await play('r02 d31 c31');
  expect(progress.isDone('paxos')).toBe(false);
  await play('d32');
  expect([progress.isDone('paxos'), textOf('[data-seat=P3]')]).toEqual([true, expect.stringContaining('#3 07:00')]);
  await press('Cheat');
  expect(textOf('.say')).toContain('Rewind');
  await play('d31 d32 d31 d32');
  expect(textOf('.say')).toContain('proposed its own anyway');
});

test('a reload keeps the attack, and Undo goes back no further than its start', async () => {
  open();
  await press('Attack this plan');
  const start = textOf('[data-seat=A1]');
  await play('d31');
  const left = textOf('[data-seat=A1]');
  cleanup();
  open();
  expect(textOf('[data-seat=A1]')).toBe(left);
  for (let count = 0; count < 3; count += 1) await press('Undo');
  expect([textOf('[data-seat=A1]'), left === start]).toEqual([start, false]);
});

test('a position saved by release 0.7.0 is ignored, and the page opens at its introduction', () => {
  tabStorage.remember('place:paxos', JSON.stringify({ events: [{ type: 'sent' }], marks: [40], hasBegun: true }));
  open();
  expect(screen.getByRole('heading').textContent).toContain('add up to Paxos');
});

test.each(seedsFrom(1, 30))('whatever the red army does, the next proposal is 07:00: seed %i', async (seed) => {
  const dice = new Dice(`${seed}`);
  open();
  await press('Attack this plan');
  for (let move = 0; move < 200 && !progress.isDone('paxos'); move += 1)
    await fireEvent.click(dice.pick([...document.querySelectorAll('button[data-move]')]));
  const proposals = [...textOf('.puzzle').matchAll(/proposes\s*#(\d+) (\S{5})/g)].filter(([, n]) => n > 2);
  expect(proposals.map(([, , time]) => time)).toEqual(['07:00']);
});

test('the board stays playable beside Next once 07:00 is adopted, and says nothing of leaders', async () => {
  const next = () => screen.queryByRole('link', { name: /^(Next|Still to do|Go to)/ });
  open();
  await press('Attack this plan');
  expect(next()).toBeNull();
  await play('d31 d32');
  expect(textOf('.say')).toContain('07:00 again!');
  for (const move of ['r02', 'd11', 's10', 'd31']) {
    expect(next()).not.toBeNull();
    expect(document.body.textContent).not.toMatch(/leader|stall/i);
    await play(move);
  }
  expect(textOf('[data-seat=A1]')).toContain('#3 07:00');
  expect(next()).not.toBeNull();
});
