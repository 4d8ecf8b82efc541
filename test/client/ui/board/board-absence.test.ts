/** The board's marks for friends who aren't playing their seats. */
import { cleanup, render } from '../../support/render.ts';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { friendsView } from '../../support/friends.ts';
import LiveSeats from '../../support/LiveSeats.svelte';

afterEach(cleanup);

const captions = () => [...document.querySelectorAll('.name small')].map(({ textContent }) => textContent.trim());

test('marks who is away and for whom a bot plays, until they are back', async () => {
  const view = friendsView({ A1: 'Bo', A2: 'Cy', P1: 'Ada' }, 'Ada');
  const seats = view.seats.map((one) => ({ ...one, here: one.seat === 'P1', bot: ['A2', 'A3'].includes(one.seat) }));
  const { rerender } = render(LiveSeats, { view: { ...view, seats } });
  expect(captions()).toEqual(['away', 'bot playing', 'officer 1']);
  await rerender({ view });
  expect(captions()).toEqual(['general 1', 'general 2', 'officer 1']);
});

test('the notice that a bot plays for a friend disappears after a while, but the seat stays marked', async () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const view = friendsView({ A1: 'Bo', P1: 'Ada' }, 'Ada');
  const seats = view.seats.map((one) => ({ ...one, bot: one.seat === 'A1' }));
  const { container } = render(LiveSeats, { view: { ...view, seats } });
  expect(container.textContent).toContain('A bot is playing for Bo.');
  await vi.advanceTimersByTimeAsync(13_000);
  expect(container.textContent).not.toContain('A bot is playing for Bo.');
  expect(captions()).toContain('bot playing');
});

test('tells a returning player that the seat is theirs again, unless a bot has it once more', async () => {
  const before = friendsView({ A1: 'Bo', P1: 'Ada' }, 'Ada');
  const view = { ...before, you: { ...before.you, coveredUntil: 4000 } };
  const { rerender, container } = render(LiveSeats, { view });
  expect(container.textContent).toContain('The seat is yours again.');
  await rerender({ view: { ...view, seats: view.seats.map((one) => ({ ...one, bot: one.seat === 'P1' })) } });
  expect(container.textContent).not.toContain('The seat is yours again.');
});

test('says who is away, but not of the seat that a student has left on another device', () => {
  const view = friendsView({ P1: 'Ada', A1: 'ADA', A2: 'Bo' }, 'Ada');
  const seats = view.seats.map((one) => ({ ...one, here: one.seat === 'P1' }));
  const { container } = render(LiveSeats, { view: { ...view, seats, you: { ...view.you, seat: 'P1' } } });
  expect(container.textContent.match(/\w{2,3} is away/g)).toEqual([expect.stringContaining('Bo')]);
});
