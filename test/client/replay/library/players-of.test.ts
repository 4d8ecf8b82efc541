import { expect, test } from 'vitest';
import { playersOf } from '#client/replay/library/players-of.ts';
import { roomView } from '../../support/rooms.ts';

const during = roomView({ seat: 'P1' });
const moved = roomView({ seat: 'A3', phase: 'over' });
const record = { events: [{ type: 'seated', seat: 'P1', player: 'm2', bot: false }] };

test('someone who changes seats after a game keeps the seat that they played', () => {
  expect([...playersOf(moved, during.seats, undefined)]).toEqual([['P1', 'Ada']]);
  expect([...playersOf(moved, [], record)]).toEqual([['P1', 'Ada']]);
});

test('a seat has no name if the page can’t tell who played it', () => {
  expect([...playersOf(moved, [], undefined)]).toEqual([]);
});

test('a player whose name has been erased is left out of the game’s players', () => {
  const erased = { ...during, seats: during.seats.map((seat) => ({ ...seat, name: null })) };
  expect([...playersOf(erased, during.seats, record)]).toEqual([]);
});
