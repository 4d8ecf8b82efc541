/** The road that every page of the march draws. */
import { cleanup, fireEvent, march, render, screen } from '../../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import Road from '#client/protocols/paxos/march/Road.svelte';
import { tileOf, withStars } from '#client/protocols/paxos/march/tiles.ts';
import Live from '#client/protocols/paxos/march/replay/Live.svelte';
import { Night } from '../../../../support/march.ts';

afterEach(cleanup);

function roadAfter(run) {
  const tiles = ['Ash', 'Birch', 'Crow', 'Dale'].map((name, i) => tileOf(name, i < run ? 'taken' : 'open'));
  return { label: 'Road', tiles: withStars(tiles, [2, 4], run), run };
}

const spoken = (role) => screen.getAllByRole(role).map((fort) => fort.getAttribute('aria-label'));

test('a screen reader hears where the army and the stars are', () => {
  render(Road, roadAfter(2), march);
  expect(spoken('img')).toEqual([
    'Ash: taken',
    'Birch: taken, star won',
    'Crow: open, the army waits here',
    'Dale: open, a star for getting this far',
  ]);
});

test('the army isn’t animated when the page opens, but walks past the forts that are taken afterwards', async () => {
  const { container, rerender } = render(Road, roadAfter(1), march);
  expect(container.querySelector('.walking')).toBeNull();
  await rerender(roadAfter(3));
  await rerender(roadAfter(3));
  const army = screen.getByRole('img', { name: /^Dale/ }).querySelector('.walking');
  expect(army.style.getPropertyValue('--stride')).toBe('2');
});

test('the compact view of the road shows only the forts’ names and their counts of letters', () => {
  const tiles = ['11', 'refused'].map((note) => ({ name: 'Ash', note, label: note, look: 'ready', army: 0 }));
  render(Road, { label: 'Road', tiles, run: 0, terse: true }, march);
  expect(screen.getAllByRole('img').map((fort) => fort.textContent.match(/\w+/g))).toEqual([['11', 'Ash'], ['Ash']]);
});

test('the road is one tab stop, and arrows move along it', async () => {
  const onselect = vi.fn();
  render(Road, { ...roadAfter(0), selected: 2, onselect }, march);
  const forts = screen.getAllByRole('button');
  expect(forts.map(({ tabIndex }) => tabIndex)).toEqual([-1, 0, -1, -1]);
  await fireEvent.keyDown(forts[1], { key: 'ArrowRight' });
  expect(onselect).toHaveBeenCalledWith(3);
  expect(document.activeElement).toBe(forts[2]);
});

test('a watcher sees a fort as chosen while its order is under way, and as unscored if the night ends first', async () => {
  const night = new Night('first');
  const { referee } = night.game.state;
  while (referee.forts[0].referee.orders.size === 0) {
    night.wait(500);
    night.dutifully('P1', 'A1', 'A2', 'A3');
  }
  const { rerender } = render(
    Live,
    { header: night.header, referee: () => referee, selected: 1, onselect() {} },
    march,
  );
  expect(spoken('button')[0]).toMatch(/^Ash: chosen/);
  night.act('host', { type: 'end' });
  await rerender({ referee: () => referee });
  expect(spoken('button')[0]).toMatch(/^Ash: no score/);
});
