/** Positions the camps: army 1 at the top left, the others clockwise around the valley. */
import { armiesOf } from '../../shared/game/seats.ts';
import type { Point } from '../board/hill.ts';

export interface Frame {
  readonly width: number;
  readonly height: number;
}

export interface CampSite extends Point {
  readonly army: number;
  /** The foot of its hill, clockwise. */
  readonly corners: readonly Point[];
}

const CORNERS = 11;

/** The camps, clockwise. `lone`: the officer has a camp of its own, which is number 0. */
export function campsOf(armies: number, lone: boolean): readonly number[] {
  return lone ? [0, ...armiesOf(armies)] : armiesOf(armies);
}

export function campsAround(armies: number, { width, height }: Frame, lone = false): readonly CampSite[] {
  const camps = campsOf(armies, lone);
  const first = -90 - 180 / camps.length;
  return camps.map((army, i) => {
    const angle = ((first + i * (360 / camps.length)) * Math.PI) / 180;
    const towards = { x: Math.cos(angle), y: Math.sin(angle) };
    const middle = { x: width / 2 + towards.x * width * 0.5, y: height / 2 + towards.y * height * 0.56 };
    const breadth = camps.length > 3 ? 0.23 : 0.3;
    return {
      army,
      x: width / 2 + towards.x * width * 0.38,
      y: height / 2 + towards.y * height * 0.34 + height * 0.075,
      corners: around(middle, width * breadth, height * (breadth + 0.08), army),
    };
  });
}

/** An uneven ring; the same for the same army. */
function around({ x, y }: Point, wide: number, high: number, army: number): readonly Point[] {
  return Array.from({ length: CORNERS }, (_, i) => {
    const angle = (i / CORNERS) * 2 * Math.PI;
    const uneven = 1 + 0.09 * Math.sin(3 * angle + army * 1.7) + 0.05 * Math.cos(5 * angle + army * 2.9);
    return { x: x + Math.cos(angle) * wide * uneven, y: y + Math.sin(angle) * high * uneven };
  });
}

/** The position at fraction `t`, from 0 to 1, of the path between two camps. */
export function alongTheWay(from: Point, to: Point, t: number): Point {
  // Each direction bends to its own side, so that opposite messengers do not overlap.
  const bend = 0.48 * t * (1 - t);
  return {
    x: from.x + (to.x - from.x) * t - (to.y - from.y) * bend,
    y: from.y + (to.y - from.y) * t + (to.x - from.x) * bend,
  };
}

export interface Way {
  readonly path: string;
  readonly end: Point;
}

/**
 * A path that stops well before the other camp, as the sender cannot see a messenger's fate. It bends left or right.
 */
export function wayIntoTheDark(from: Point, to: Point, reach: number, left: boolean): Way {
  const aside = left ? 0.1 : -0.1;
  const bend = { x: (to.y - from.y) * aside, y: -(to.x - from.x) * aside };
  const along = (t: number): Point => ({
    x: from.x + (to.x - from.x) * t + bend.x * 4 * t * (1 - t),
    y: from.y + (to.y - from.y) * t + bend.y * 4 * t * (1 - t),
  });
  const points = Array.from({ length: 13 }, (_, i) => along((i / 12) * reach));
  const path = points.map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`).join('L');
  return { path: `M${path}`, end: along(reach) };
}
