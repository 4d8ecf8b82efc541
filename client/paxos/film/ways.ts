/** Paths through the valley, as the film draws them. */
import type { Point } from '../../board/hill.ts';

/** The points of a path that avoids the red camp, up to the fraction `come`, from 0 to 1. */
export function wayAround(from: Point, to: Point, red: Point, come: number): readonly Point[] {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const side = { x: (from.y - to.y) / length, y: (to.x - from.x) / length };
  const off = (middle.x - red.x) * side.x + (middle.y - red.y) * side.y;
  // The curve bends half as far as this control point.
  const aside = (off < 0 ? -2 : 2) * Math.max(LEAST_BEND, CLEAR - Math.abs(off));
  const bend = { x: middle.x + side.x * aside, y: middle.y + side.y * aside };
  return Array.from({ length: STEPS + 1 }, (_, i) => {
    const t = (i / STEPS) * come;
    const along = (a: number, b: number, c: number) => (1 - t) ** 2 * a + 2 * t * (1 - t) * b + t ** 2 * c;
    return { x: along(from.x, bend.x, to.x), y: along(from.y, bend.y, to.y) };
  });
}

const STEPS = 16;
const CLEAR = 60;
const LEAST_BEND = 14;

/** An attack arrow, drawn up to the fraction `come`, from 0 to 1. It is broad at its camp and bends to one side. */
export function arrowPath(from: Point, to: Point, come: number): string {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const at = (gone: number, aside: number): string => {
    const side = aside + (0.3 * gone * (length - gone)) / length;
    return `${(from.x + along.x * gone - along.y * side).toFixed(1)} ${(from.y + along.y * gone + along.x * side).toFixed(1)}`;
  };
  const tip = Math.max(HEAD, come * length);
  const neck = tip - HEAD;
  const edge = (sign: 1 | -1) =>
    Array.from({ length: 9 }, (_, i) => at((neck * i) / 8, sign * (BROAD - (NARROWS * neck * i) / 8 / length)));
  return `M${[...edge(1), at(neck, HEAD * 0.7), at(tip, 0), at(neck, -HEAD * 0.7), ...edge(-1).reverse()].join('L')}Z`;
}

const HEAD = 24;
const BROAD = 13;
const NARROWS = 6;
