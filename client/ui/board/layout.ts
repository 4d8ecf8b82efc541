/** The geometry of the valley, in pixels. One row of camps is along its top edge, and the other along its bottom. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { isAcceptor, isProposer, type Seat } from '#shared/engine/game/seats.ts';
import type { Point } from './hill.ts';

export interface BoardFlight {
  readonly key: string;
  readonly from: Seat;
  readonly to: Seat;
  /** From 0 to 1. */
  readonly progress: number;
}

export interface Layout {
  readonly far: readonly Seat[];
  readonly near: readonly Seat[];
  readonly width: number;
  readonly height: number;
  /** The board of a seat on a laptop, whose hills and pieces are larger. */
  readonly grand?: boolean;
  /** The hills stay low, to leave room for letters that can be tapped. */
  readonly cleared?: boolean;
  /** Set if a table is drawn over the valley: the width of its row labels, left of the far camps. */
  readonly gutter?: number | undefined;
  /** The y coordinate of that table's lower edge. */
  readonly foot?: number | undefined;
}

/** Where the river and the red camp are. Below a table, the scenery shrinks by `zoom`, which is 0 once it has no room. */
export function valleyFloorOf(layout: Layout): { readonly y: number; readonly depth: number; readonly zoom: number } {
  const { height, grand, gutter, foot = 0 } = layout;
  if (gutter === undefined) return { y: height / 2, depth: height, zoom: 1 };
  const ridge = hillDepthOf(layout);
  const depth = Math.min(grand === true ? Math.max(160, height / 2) : 120, (height - ridge - foot) / 0.92);
  const zoom = Math.min(1, depth / (2.7 * ridge));
  return { y: height - ridge - 0.42 * depth, depth, zoom: zoom < 0.6 ? 0 : zoom };
}

/** The ground over which the armies charge. */
export interface ChargeGround {
  readonly red: Point;
  readonly gateOf: (seat: Seat) => Point;
  /** How far from the red camp's middle an attack ends, and how far the sun's rays reach. */
  readonly palisade: number;
  readonly horizon: number;
  /** The soldiers' scale. Where it is 0, there is room only for the arrows. */
  readonly size: number;
}

export function chargeGroundOf(layout: Layout): ChargeGround {
  const { width, height } = layout;
  const { y, depth, zoom } = valleyFloorOf(layout);
  return {
    red: { x: width / 2, y },
    gateOf: (seat) => gateOf(layout, seat),
    palisade: Math.min(46, depth / 7),
    horizon: Math.min(depth, Math.max(width / 2, y)),
    size: height < 140 ? 0 : zoom * Math.min(1, Math.max(0.7, depth / 260), height / 260),
  };
}

/** The two edges of a spectator's board: generals on the far one, and officers on the near one. */
export function sidesOf(outline: Outline, armies: number, without: readonly Seat[] = []): Pick<Layout, 'far' | 'near'> {
  const seats = outline.seats(armies).filter((seat) => !without.includes(seat));
  return { far: seats.filter(isAcceptor), near: seats.filter(isProposer) };
}

/** The greatest sideways offset of a lane from its camp. */
const LANE = 44;
/** The room that a letter needs across its lane. */
const LETTER = 78;

/** The fraction of a road over which it fans out, before it runs straight in its lane. A short valley needs longer lanes. */
export function fanOutFraction({ near, height }: Pick<Layout, 'near' | 'height'>): number {
  return near.length > 1 && height < 270 ? 0.2 : 0.3;
}

/** How far a camp's hill reaches into the picture. It changes in steps, because hills are slow to draw. */
export function hillDepthOf(layout: Pick<Layout, 'height' | 'grand' | 'cleared' | 'gutter'>): number {
  const { height, grand, cleared, gutter } = layout;
  if (gutter !== undefined) return grand === true && height >= 420 ? 44 : 26;
  if (grand === true && height >= 170) return height < 240 ? 38 : height < 380 ? 54 : 72;
  return height < 110 ? 14 : height < 270 ? 26 : height < 380 || cleared === true ? 38 : 54;
}

/** Where a seat's messengers leave and arrive. */
export function gateOf(layout: Layout, seat: Seat): Point {
  const { far, near, width, height, gutter = 0 } = layout;
  const [row, left, y] = far.includes(seat)
    ? [far, gutter, hillDepthOf(layout)]
    : [near, 0, height - hillDepthOf(layout)];
  return { x: left + ((width - left) * (row.indexOf(seat) + 0.5)) / row.length, y };
}

/**
 * The point at fraction `t` of the road between two seats. Roads fan out from a near camp, and then run side by side in
 * lanes up to a far camp, so a letter's lane shows both ends of its way. A road along one edge dips into the valley.
 */
export function pointOnRoad(layout: Layout, from: Seat, to: Seat, t: number): Point {
  const { far, near, width, height } = layout;
  const a = gateOf(layout, from);
  const b = gateOf(layout, to);
  if (a.y === b.y) return { x: mix(a.x, b.x, t), y: mix(a.y, height / 2, 2.4 * t * (1 - t)) };
  if (far.includes(from)) return pointOnRoad(layout, to, from, 1 - t);
  const side = near.length === 1 ? 0 : (2 * near.indexOf(from)) / (near.length - 1) - 1;
  const room = width / far.length;
  const lane = b.x + side * Math.max(0, Math.min(LANE, room / 7, (room - LETTER) / 2));
  const fan = fanOutFraction(layout);
  const x = t < fan ? mix(a.x, lane, ease(t / fan)) : mix(lane, b.x, ease(Math.max(0, t - 0.8) / 0.2));
  return { x, y: mix(a.y, b.y, t) };
}

/** The road between two seats, as an SVG path. */
export function roadPath(layout: Layout, from: Seat, to: Seat): string {
  const points = Array.from({ length: 31 }, (_, i) => pointOnRoad(layout, from, to, i / 30));
  return `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
}

const mix = (a: number, b: number, t: number): number => a + (b - a) * t;
const ease = (t: number): number => t * t * (3 - 2 * t);
