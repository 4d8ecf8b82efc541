import { expect, test } from 'vitest';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';

const stars = { agreed: true, together: false, clean: true };
const march = (id, taken, length, missions = [1, 2, 3, 4, 5]) =>
  missions.flatMap((mission) => [
    { type: 'settled', settings: campaignSettings(outline, 3, mission) },
    { type: 'begun', session: `${id}${mission}` },
    { type: 'over' },
    { type: 'scored', session: `${id}${mission}`, score: { stars, length, progress: { taken, of: 12, road: id } } },
  ]);
const bestOf = (...marches) =>
  marches.flat().reduce((room, event) => evolveRoom([{ outline }], room, event), NO_ROOM).best;

test('the best march is the one with the most forts, then the shortest time, and a tie keeps the earlier one', () => {
  expect(bestOf(march('A', 5, 10), march('B', 6, 90, [6, 7, 8, 9, 10]))).toEqual({
    taken: 30,
    of: 60,
    length: 450,
    road: 'B',
    session: 'B10',
    improved: true,
  });
  expect(bestOf(march('A', 5, 10), march('B', 5, 9), march('C', 5, 9)).road).toBe('B');
});

test('a room’s first march is never flagged as an improvement', () => {
  expect(bestOf(march('A', 5, 10))).not.toHaveProperty('improved');
  expect(bestOf(march('A', 5, 10), march('B', 4, 10))).not.toHaveProperty('improved');
});

test('the best march is remembered after its nights have dropped out of the room’s history', () => {
  expect(bestOf(march('A', 9, 10), ...[...'BCDEFGH'].map((id) => march(id, 3, 10))).road).toBe('A');
});

test('only a complete march can be the best, and it has a road code only if all its nights used the same one', () => {
  expect(bestOf(march('A', 9, 10, [2, 3, 4, 5]), march('B', 9, 10, [1, 2, 3, 4]))).toBeUndefined();
  expect(bestOf(march('A', 9, 10, [1, 2]), march('B', 9, 10, [3, 4, 5])).road).toBeNull();
});
