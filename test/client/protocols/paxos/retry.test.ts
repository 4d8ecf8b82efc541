import { cleanup, render, screen } from '../../support/render.ts';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { perspectiveOf, type PlayerLog } from '#shared/engine/replay/perspective.ts';
import { mistakesIn } from '#shared/protocols/paxos/replay/retry.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import * as navigation from '#client/platform/browser/navigation.ts';
import { m } from '#messages';
import RetryPage from '#client/protocols/paxos/replay/retry/RetryPage.svelte';
import { library } from '#client/replay/library/library.ts';
import { ownLogEntry } from '#client/replay/library/session-summary.ts';
import { randomGame } from '../../../support/random-game.ts';
import { canTap, stamps, tap } from '../../support/desk.ts';
import { gameView } from '../../support/rooms.ts';

/** General 1 promises #5 and then #2, and orders an attack without having been told a time. */
const GENERAL: PlayerLog = {
  header: gameView('g1', 'A1').header,
  seat: 'A1',
  events: [
    { at: 1000, type: 'delivered', letter: { id: 'a', from: 'P1', to: 'A1', kind: 'prepare', n: 5 } },
    {
      at: 2000,
      type: 'answered',
      re: 'a',
      notebook: { promised: 5, accepted: null },
      reply: { id: 'r', from: 'A1', to: 'P1', re: 'a', kind: 'promise', n: 5, accepted: null },
    },
    { at: 3000, type: 'delivered', letter: { id: 'b', from: 'P2', to: 'A1', kind: 'prepare', n: 2 } },
    {
      at: 4000,
      type: 'answered',
      re: 'b',
      notebook: { promised: 2, accepted: null },
      reply: { id: 's', from: 'A1', to: 'P2', re: 'b', kind: 'promise', n: 2, accepted: null },
    },
    { at: 5000, type: 'ordered', by: 'A1', value: '07:00' },
  ],
};

// The page retries every stored game, and an earlier file may have left some.
async function forgetGames(): Promise<void> {
  for (const { id } of await library.list()) await library.remove(id);
}
beforeAll(forgetGames);
afterEach(async () => {
  cleanup();
  localStorage.clear();
  await forgetGames();
});

/** Opens the page in a browser that has only this player's own log. */
async function retry(log: PlayerLog): Promise<void> {
  const players = [{ member: 'm2', name: 'Eve', place: 'P2' }];
  const from = { origin: 'room', name: 'ROOM', codes: [], savedAt: 1, players };
  await library.keep(ownLogEntry(log, null, ['G1'], from));
  vi.spyOn(navigation.route, 'params', 'get').mockReturnValue({});
  vi.spyOn(navigation, 'queryParam').mockReturnValue(null);
  render(RetryPage);
  await vi.waitFor(() => expect(document.querySelector('.seat, main a.primary')).not.toBeNull(), 10_000);
}

const line = () => document.querySelector('.desk h2')?.textContent.trim();
const progress = () => screen.getByRole('navigation', { name: 'Retry my mistakes' }).textContent;

test('a wrong move is blocked with its reason, and a right one is shown and stored as solved', async () => {
  await retry(GENERAL);
  expect(line()).toBe('Eve asks for your promise');
  await tap('Write #2 as promised', 'Promise');
  expect(screen.getByRole('alert').textContent).toContain(m.remark_G1({ promised: 5 }));
  expect(Object.keys(localStorage).sort()).toEqual(['language', 'terms']);
  await tap('Refuse');
  expect(line()).toBe('Correct: you’ve promised 5, so 2 is too low.');
  expect(screen.getByRole('table').textContent).toContain('refused');
  expect(localStorage.getItem('retry/g1.A1')).toBe('[3]');
  await tap('Next mistake');
  expect(progress()).toContain('2 of 2 · 1 solved');
});

test('progress stored by an earlier release still counts, and an unproven attack order is solved by “Wait”', async () => {
  localStorage.setItem('retry/g1.A1', '[3]');
  await retry(GENERAL);
  expect(progress()).toContain('2 of 2 · 1 solved');
  await tap('Attack at 07:00');
  expect(screen.getByRole('alert').textContent).toContain(m.remark_X1({ time: '07:00' }));
  await tap('Wait');
  expect(localStorage.getItem('retry/g1.A1')).toBe('[3,4]');
  expect(screen.getByRole('button', { name: 'Previous mistake' })).toBeTruthy();
});

test('a mistake isn’t marked as solved after “No reply”, or after “Show me” has revealed the answer', async () => {
  localStorage.setItem('retry/g1.A1', '{"x":1');
  await retry(GENERAL);
  await tap('More', 'No reply');
  expect(line()).toContain('still needs a reply');
  await tap('Hint', 'Next hint', 'Show me');
  expect(line()).toMatch(/^The right reply is .*5/);
  expect(progress()).toContain('1 of 2 · 0 solved');
});

test('Refuse is right even though an earlier mistake has spoilt the number in the notebook', async () => {
  const letter = { id: 'c', from: 'P3', to: 'A1', kind: 'prepare', n: 3 };
  const reply = { id: 't', from: 'A1', to: 'P3', re: 'c', kind: 'promise', n: 3, accepted: null };
  const answered = { at: 5000, type: 'answered', re: 'c', notebook: { promised: 3, accepted: null }, reply };
  await retry({
    ...GENERAL,
    events: [...GENERAL.events.slice(0, 4), { at: 5000, type: 'delivered', letter }, answered],
  });
  await tap('Skip this mistake', 'Refuse');
  expect(line()).toBe('Correct: you’ve promised 5, so 3 is too low.');
});

test('a single tap that claims a time, announces it and orders the attack counts as one mistake', async () => {
  const letter = { from: 'P1', to: 'A1', id: 'a' };
  localStorage.setItem('retry/g1.P1', '[2]');
  await retry({
    header: { ...gameView('g1', 'P1').header, battle: true },
    seat: 'P1',
    events: [
      { at: 1, type: 'claimed', n: 1, value: '06:00', evidence: [] },
      { at: 1, type: 'sent', letter: { ...letter, kind: 'announce', value: '06:00' } },
      { at: 1, type: 'ordered', by: 'P1', value: '06:00' },
    ],
  });
  expect(progress()).toContain('1 of 1 · 1 solved');
});

test('without a mistake there is nothing to retry', async () => {
  await retry({ ...GENERAL, events: [] });
  expect(screen.getByText('There are no mistakes to retry.')).toBeTruthy();
});

test.each([4200, 4201])('every mistake of random game %i offers moves, hints and “Show me”', async (seed) => {
  const { header, events } = randomGame(seed, {});
  const index = sessionIndexOf({ header: { format: RECORD_FORMAT, ...header }, events });
  const logs = seatsOf(header.armies).map((seat) => perspectiveOf(index, seat));
  await retry(logs.sort((a, b) => mistakesIn(b).length - mistakesIn(a).length)[0]);
  for (;;) {
    expect(stamps().length > 0 || canTap('Wait')).toBe(true);
    await tap('Hint');
    while (canTap('Next hint')) await tap('Next hint');
    await tap('Show me');
    expect(line()).toContain('Solve it yourself later.');
    if (!canTap('Next mistake')) break;
    await tap('Next mistake');
  }
  expect(screen.getAllByRole('link', { name: 'Done' })).toHaveLength(2);
});
