/** The course's attack on the finished Paxos. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { progress } from '../../../../client/learning/progress/progress.svelte.ts';
import Siege from '../../../../client/protocols/paxos/course/Siege.svelte';
import { Dice } from '../../../../shared/engine/game/dice.ts';
import { FIRST_TRACK, standingOf } from '../../../../shared/learning/course/course.ts';
import { seedsFrom } from '../../../support/seeds.ts';

afterEach(() => {
  cleanup();
  progress.clear();
  sessionStorage.clear();
});

const textOf = (selector) => document.querySelector(selector).textContent;
async function click(button) {
  await fireEvent.click(button);
  await new Promise((resolve) => setTimeout(resolve));
}
async function press(...names) {
  for (const name of names) await click(screen.getAllByRole('button', { name })[0]);
}

test('Paxos holds against the red army, and falls to one broken rule', async () => {
  render(Siege);
  await press('Attack this plan', 'Deliver');
  expect(textOf('.say')).toContain('accepting #2 also promised #2');
  await press('Lose', 'Deliver', 'Deliver', 'Deliver');
  expect(progress.isDone('paxos')).toBe(false);
  await press('Deliver');
  expect(textOf('[data-round="3"] th')).toContain('07:00');
  expect(progress.isDone('paxos')).toBe(true);
  await press('Cheat');
  for (let letter = 0; letter < 2; letter += 1)
    await click(
      [...document.querySelectorAll('[data-letter]')].find((one) => /accept\s#3,\s08:00/.test(one.textContent)),
    );
  expect(textOf('.say')).toContain('Use a reported time');
});

test('a student who only stalls can give up', async () => {
  render(Siege);
  await press('Attack this plan', 'Lose', 'Give up');
  expect([progress.isDone('paxos'), textOf('.say')]).toEqual([true, expect.stringContaining('Nobody can')]);
});

test('a reload keeps the attack, and Undo goes back no further than its start', async () => {
  render(Siege);
  await press('Attack this plan');
  const start = textOf('.list');
  await press('Copy', 'Deliver');
  const left = textOf('.list');
  cleanup();
  render(Siege);
  expect(textOf('.list')).toBe(left);
  await press('Undo', 'Undo', 'Undo');
  expect([textOf('.list'), left === start]).toEqual([start, false]);
});

test.each(seedsFrom(1, 30))('whatever the red army does, every later proposal is 07:00: seed %i', async (seed) => {
  const dice = new Dice(`${seed}`);
  render(Siege);
  await press('Attack this plan');
  for (let move = 0; move < 40; move += 1) {
    const all = [...document.querySelectorAll('.list button')];
    const deliveries = all.filter((one) => one.textContent.includes('Deliver'));
    await click(dice.pick(deliveries.length > 0 && dice.below(3) > 0 ? deliveries : all));
    expect(document.querySelector('.wrong, .conflict, .fault-text')).toBeNull();
    expect(textOf('.list')).not.toMatch(/accept\s#(?!1,)\d+,\s(?!07:00)/);
  }
});

test('a student who finished the track before it was a core item doesn’t owe it', () => {
  expect(standingOf(FIRST_TRACK, (id) => id !== 'paxos').minutesLeft).toBe(0);
});
