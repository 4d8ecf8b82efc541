/** A Paxos desk shows the order of its steps, without deciding anything for the player. */
import { cleanup, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { m } from '../../../../../client/platform/i18n/generated/messages.js';
import { canTap, control, page, prompt, settled, tap } from '../../../support/desk.ts';
import { accept, chosen, crossing, paxos, prepare, promised, proposedTo } from '../../../support/seated-game.ts';

afterEach(cleanup);

const coached = (seat) => paxos(seat, { level: 'coached' });
const strip = () => screen.queryByRole('list', { name: 'Your steps' });
const current = () => strip().querySelector('[aria-current]')?.textContent.trim();

/** The current step before the taps, and after each. */
async function stepsThrough(...names) {
  await settled();
  const steps = [current()];
  for (const name of names) {
    await tap(name);
    steps.push(current());
  }
  return steps.join(' ').trim();
}

test('a general with nothing to report writes and replies, and is then not invited to end the game', async () => {
  const game = await coached('A2')
    .by('P1', prepare(1))
    .wait()
    .sit({ ondawn() {} });
  expect(await stepsThrough('Write down #1 as promised', 'Promise')).toBe('Write Reply Read');
  expect(canTap(m.lesson_dawn())).toBe(false);
  expect(game.broken()).toEqual([]);
});

test('an accept that raises the promise is written on both lines, and needs no report', async () => {
  const game = await proposedTo(coached('A2')).sit();
  expect(await stepsThrough(/as accepted$/, /as promised$/, 'Accept')).toBe('Write Write Reply Read');
  expect(game.broken()).toEqual([]);
});

test('a letter that must be refused has the same steps, and can be refused at once', async () => {
  const game = await coached('A2').by('P2', prepare(2)).answer('A2').by('P1', prepare(1)).wait().sit();
  expect(page()).toContain(m.desk_how_promise({ n: 1 }));
  expect(await stepsThrough('Refuse')).toBe('Write Read');
  expect(game.broken()).toEqual([]);
});

test('an early promise is sent back to the first step, which can still be skipped', async () => {
  const game = await chosen(coached('A2')).by('P2', prepare(2)).wait().sit();
  await tap('Promise');
  expect(page()).toContain(m.desk_write_first({ n: 2 }));
  await tap(/^Report #1/, 'Promise', m.letter_anyway());
  expect(game.broken()).toEqual(['G2']);
});

test('an officer goes from the promises to the order, and is not told which time to propose', async () => {
  const game = await crossing(coached('P1')).sit();
  expect(prompt()).toBe(m.desk_how_propose());
  await tap('Propose 07:00');
  game.answer('A1', 'A2');
  expect(await stepsThrough('Announce 07:00')).toBe('Announce Attack');
  expect(game.broken()).toEqual([]);
});

test('an outbid officer is back at asking', async () => {
  const game = promised(coached('P1')).by('P2', prepare(2)).answer('A1', 'A2');
  await game.by('P1', accept(1, '06:00')).answer('A1', 'A2').sit();
  expect(prompt()).toBe(m.desk_how_refused({ n: 1 }));
  expect(await stepsThrough('Ask with #4')).toBe('Ask Propose');
});

test('reports that are proof lead to the announcement, and a rival’s announcement to the order', async () => {
  const game = await chosen(coached('P2')).by('P2', prepare(2)).answer('A1', 'A2').sit();
  expect(await stepsThrough()).toBe('Announce');
  game.by('P1', { type: 'announce', to: ['P2'], value: '06:00' }).wait();
  expect([await stepsThrough(), page()]).toEqual([
    'Announce',
    expect.stringContaining(m.desk_go_to({ step: 'Attack' })),
  ]);
});

test('an exam doesn’t say which step is due', async () => {
  await chosen(paxos('P2', { level: 'exam' }))
    .by('P2', prepare(2))
    .answer('A1', 'A2')
    .sit();
  expect([current(), document.querySelector('.due, .ahead')]).toEqual(['Propose', null]);
});

test.each([
  [promised, m.desk_yours],
  [crossing, m.desk_yours_reported],
])('the stamp of an officer’s own time says whether a promise reports it: %#', async (begin, detail) => {
  await begin(coached('P1')).sit();
  expect(control('Propose 06:00').querySelector('small').textContent).toBe(detail());
});
