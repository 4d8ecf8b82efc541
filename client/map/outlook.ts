/**
 * Lays out the valley as one army sees it. Its own hill is at the bottom, or on the left on a wide screen. The other
 * armies stand opposite, clockwise. Hills keep their size, and only the gap between them grows.
 */
import { campsOf, type Frame } from './camps.ts';
import type { Point } from '../board/hill.ts';

export interface Camp extends Point {
  readonly army: number;
}

export interface Outlook {
  readonly own: Camp;
  readonly others: readonly Camp[];
  /** The feet of the two hills, clockwise. */
  readonly near: readonly Point[];
  readonly far: readonly Point[];
  /** Where messengers leave and arrive. */
  readonly gate: Point;
  readonly red: Point;
  readonly river: readonly Point[];
  /** The scale of the army's own camp, and of the other camps. */
  readonly scale: number;
  readonly scales: number;
  /** The positions of unopened letters, side by side. */
  readonly slope: (place: number) => Point;
}

/** The valley depth at which both hills fit. */
const ROOMY = 215;
const OUTSIDE = 70;
/** The distance between two letters on the slope. */
const SPACE = 54;
/** The river's points, as fractions of the valley's length and depth. */
const RIVER: readonly Place[] = [
  [-0.04, 0.6],
  [0.12, 0.57],
  [0.28, 0.62],
  [0.5, 0.66],
  [0.72, 0.63],
  [0.9, 0.56],
  [1.04, 0.52],
];

/** A position along the hills and across the valley. `across` is 0 at the far hill and grows towards the near one. */
type Place = readonly [along: number, across: number];

export function outlookOf(armies: number, own: number, { width, height }: Frame, wide: boolean, lone = false): Outlook {
  const [long, deep] = wide ? [height, width] : [width, height];
  const size = (wide ? 1.75 : 1) * Math.min(1, Math.max(0.5, deep / ROOMY));
  const lift = Math.min(0, deep - ROOMY * size);
  // The wide layout is the narrow layout rotated by 90 degrees.
  const at = ([along, across]: Place): Point => (wide ? { x: deep - across, y: along } : { x: along, y: across });
  const far = (along: number, across: number): Point => at([along, across * size + lift]);
  const near = (along: number, across: number): Point => at([along, deep - across * size]);

  const others = othersOf(campsOf(armies, lone), own);
  const step = long / others.length;
  const crowded = others.length > 2;
  const dip = crowded ? 12 : 25;
  const scale = (wide ? 1 : 0.78) * Math.min(1, size);
  const edge = others.flatMap((_, i): readonly Point[] => [
    far(step * (i + 0.5), 96 + dip),
    ...(i < others.length - 1 ? [far(step * (i + 1), 96 - dip)] : []),
  ]);
  return {
    own: { army: own, ...near(wide ? long * 0.5 : long * 0.24, wide ? 40 : 27) },
    others: others.map((army, i) => ({
      army,
      ...far(step * (i + 0.5) + (crowded ? 2 : 10), wide ? 70 : 78 + (i % 2 === 0 ? 4 : 0)),
    })),
    near: [
      near(-OUTSIDE, 34),
      near(0, 40),
      near(long * 0.3, 62),
      near(long * 0.58, 72),
      near(long * 0.82, 59),
      near(long, 42),
      near(long + OUTSIDE, 30),
      near(long + OUTSIDE, -90),
      near(-OUTSIDE, -90),
    ],
    far: [
      far(-OUTSIDE, -90),
      far(long + OUTSIDE, -90),
      far(long + OUTSIDE, 84),
      far(long, 104),
      ...edge.reverse(),
      far(0, 100),
      far(-OUTSIDE, 80),
    ],
    gate: near(long * 0.54, 74),
    red: at([long * 0.505, (deep + lift + 4 * size) / 2]),
    river: RIVER.map(([along, across]) => at([long * along, deep * across])),
    scale,
    scales: scale * (crowded ? 0.8 : 1),
    slope: (place) => near(long * (wide ? 0.64 : 0.46) + place * SPACE, 36),
  };
}

/** The other armies from left to right, which is clockwise from the army's own camp. */
function othersOf(all: readonly number[], own: number): readonly number[] {
  const place = all.indexOf(own);
  return [...all.slice(place + 1), ...all.slice(0, place)];
}
