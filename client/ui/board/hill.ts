/** Generates hills for any number of armies, drawn with hachures: short strokes down the slope. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

interface Step extends Point {
  /** Unit vector towards the top of the hill. */
  readonly up: Point;
}

/** A small seeded random number generator, so that the same hill looks the same at every visit. */
function chance(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

/** One coordinate of a Catmull-Rom curve between `q` and `r`, at `t` from 0 to 1. */
const point = (t: number, p: number, q: number, r: number, s: number): number =>
  q + (t * (r - p + t * (2 * p - 5 * q + 4 * r - s + t * (3 * q - p - 3 * r + s)))) / 2;
/** The derivative of `place`. */
const slope = (t: number, p: number, q: number, r: number, s: number): number =>
  (r - p + 2 * t * (2 * p - 5 * q + 4 * r - s) + 3 * t * t * (3 * q - p - 3 * r + s)) / 2;

/** A closed smooth curve through the corners (Catmull-Rom), as points about `gap` apart. Corners run clockwise. */
export function outline(corners: readonly Point[], gap: number): readonly Step[] {
  const at = (i: number) => corners[(i + corners.length) % corners.length] ?? { x: 0, y: 0 };
  return corners.flatMap((_, i) => {
    const a = at(i - 1);
    const b = at(i);
    const c = at(i + 1);
    const d = at(i + 2);
    const count = Math.max(1, Math.round(Math.hypot(c.x - b.x, c.y - b.y) / gap));
    return Array.from({ length: count }, (__, k) => {
      const t = k / count;
      const along = { x: slope(t, a.x, b.x, c.x, d.x), y: slope(t, a.y, b.y, c.y, d.y) };
      const length = Math.hypot(along.x, along.y) || 1;
      return {
        x: point(t, a.x, b.x, c.x, d.x),
        y: point(t, a.y, b.y, c.y, d.y),
        up: { x: -along.y / length, y: along.x / length },
      };
    });
  });
}

/** The curve of `outline` as an SVG path. Its text is an eighth as long, because it needs no intermediate points. */
export function hillFootPath(corners: readonly Point[]): string {
  const at = (i: number) => corners[(i + corners.length) % corners.length] ?? { x: 0, y: 0 };
  const arcs = corners.map((b, i) => {
    const a = at(i - 1);
    const c = at(i + 1);
    const d = at(i + 2);
    const bend = (from: Point, p: Point, q: Point) =>
      `${near(from.x + (q.x - p.x) / 6)} ${near(from.y + (q.y - p.y) / 6)}`;
    return `C${bend(b, a, c)} ${bend(c, d, b)} ${near(c.x)} ${near(c.y)}`;
  });
  return `M${at(0).x} ${at(0).y}${arcs.join('')}Z`;
}

const near = (value: number) => Math.round(value * 10) / 10;
const moved = ({ x, y, up }: Step, by: number): Point => ({ x: x + up.x * by, y: y + up.y * by });

function pathOf(points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => `${near(x)} ${near(y)}`).join('L')}Z`;
}

/** The line that runs `height` above the foot of the hill. */
export function contourPath(steps: readonly Step[], height: number): string {
  return pathOf(steps.filter((_, i) => i % 4 === 0).map((step) => moved(step, height)));
}

/** A wood of pines around a point, as an SVG path. They stand in a spiral, so that none hides another. */
export function pineWoodPath({ x, y }: Point, trees: number, seed: number): string {
  const next = chance(seed);
  return Array.from({ length: trees }, (_, i) => {
    const angle = 2.4 * i + seed;
    const far = Math.sqrt(i + next());
    const top = `${near(x + 17 * far * Math.cos(angle))} ${near(y + 8 * far * Math.sin(angle))}`;
    return `M${top}l3.5 6h-1.5l3.5 6h-4.7v3h-1.6v-3h-4.7l3.5 -6h-1.5z`;
  }).join('');
}

/** Hachures are written in tenths of a unit. Whole numbers become text faster than fractions. */
export const HACHURE_SCALE = 0.1;
const tenths = (value: number): number => Math.round(value / HACHURE_SCALE) | 0;

/** One row of hachures, in tenths. `foot`: how far up the hill the tips are; negative means outside the hill. */
export function hachures(steps: readonly Step[], foot: number, length: number, width: number, seed: number): string {
  const next = chance(seed);
  let path = '';
  for (const { x, y, up } of steps) {
    const thinned = next() < 0.08;
    const low = foot + (next() - 0.5) * length * 0.3;
    const rise = length * (0.75 + next() * 0.5);
    const aside = (next() - 0.5) * 3 - width / 2;
    if (thinned) continue;
    // A triangle: the tip, one upper corner, and the other.
    path += `M${tenths(x + up.x * low)} ${tenths(y + up.y * low)}`;
    path += `l${tenths(up.x * rise + up.y * aside)} ${tenths(up.y * rise - up.x * aside)}`;
    path += ` ${tenths(up.y * width)} ${tenths(-up.x * width)}z`;
  }
  return path;
}
