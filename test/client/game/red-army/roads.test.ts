import { describe, expect, test } from 'vitest';
import { placeMessengers, roadThrough, strideOf } from '#client/game/red-army/roads.ts';
import { gateOf } from '#client/ui/board/layout.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, proposersOf, seatsOf } from '#shared/engine/game/seats.ts';

const SIZE = { width: 66, height: 62 };
const phone = (armies: number) => ({
  far: acceptorsOf(armies),
  near: proposersOf(armies),
  cleared: true,
  width: 360,
  height: 340,
});
const waysOf = (from, to, name = '') => to.map((seat) => ({ key: `${name}${from} ${seat}`, from, to: seat }));

describe('the spots of messengers in a phone’s valley', () => {
  test.each([3, 4, 5, 9])('with %i armies, no spot ever moves, overlaps another or leaves the valley', (armies) => {
    const dice = new Dice(`spots ${armies}`);
    const layout = phone(armies);
    let ways = [];
    let kept = new Map();
    for (let turn = 0; turn < 60; turn += 1) {
      const from = dice.pick(seatsOf(armies));
      const to = seatsOf(armies).filter((seat) => seat !== from && dice.below(2) === 0);
      ways = [...waysOf(from, to, `${turn} `), ...ways.filter(() => dice.below(4) > 0)];
      const { scale, spots } = placeMessengers(layout, SIZE, ways, kept);
      const width = SIZE.width * scale - 0.1;
      const height = SIZE.height * scale - 0.1;
      const all = [...spots.values()];
      const isClear = (a, b) => a === b || Math.abs(a.x - b.x) > width || Math.abs(a.y - b.y) > height;
      const isInside = ({ x, y }) => Math.min(x, 360 - x) > width / 2 && Math.min(y, 340 - y) > height / 2;
      expect(all).toHaveLength(ways.length);
      expect(all.filter((a) => !isInside(a) || !all.every((b) => isClear(a, b)))).toEqual([]);
      expect([...spots].filter(([key, spot]) => (kept.get(key) ?? spot) !== spot)).toEqual([]);
      kept = spots;
    }
  });

  test('three officers who write to five generals at once leave every target at least 44 px', () => {
    const ways = ['P1', 'P3', 'P5'].flatMap((from) => waysOf(from, acceptorsOf(5)));
    expect(placeMessengers(phone(5), SIZE, ways).scale * SIZE.height).toBeGreaterThanOrEqual(44);
  });

  test('a newcomer keeps off the spot of a letter that has just gone', () => {
    const { spots } = placeMessengers(phone(3), SIZE, waysOf('P1', ['A1']));
    const [old] = spots.values();
    const [next] = placeMessengers(phone(3), SIZE, waysOf('P1', ['A1'], 'next '), spots).spots.values();
    expect(Math.hypot(next.x - old.x, next.y - old.y)).toBeGreaterThanOrEqual(SIZE.height);
  });
});

test.each(['P1 A3', 'A2 P2', 'A3 P1', 'P1 P3'])(
  'the road of a letter runs from its sender to its addressee, and the letter walks that way within its spot: %s',
  (key) => {
    const [from, to] = key.split(' ');
    const layout = phone(3);
    const [spot] = placeMessengers(layout, SIZE, [{ key, from, to }]).spots.values();
    const road = roadThrough(layout, { key, from, to }, spot);
    const numbers = `${road.behind}${road.ahead}`.match(/[\d.]+/g).map(Number);
    const [start, end] = [from, to].map((seat) => gateOf(layout, seat));
    expect([...numbers.slice(0, 2), ...numbers.slice(-2)]).toEqual([start.x, start.y, end.x, end.y]);
    const { x, y } = strideOf(road, { width: 6, height: 20 }, 1);
    expect(x * (end.x - start.x) + y * (end.y - start.y)).toBeGreaterThan(0);
    expect(Math.max(Math.abs(x) / 3, Math.abs(y) / 10)).toBeCloseTo(1);
  },
);
