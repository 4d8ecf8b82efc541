/** Keeps messengers apart, so that each can be tapped. The valley is cut into cells, and a cell holds one messenger. */
import type { Point } from '../board/hill.ts';
import { pointOn, type Flight, type Layout } from '../board/layout.ts';

/** The room that a messenger needs, in pixels. */
interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Places {
  /** Below 1 if the messengers have to shrink for all of them to fit. */
  readonly scale: number;
  readonly points: ReadonlyMap<string, Point>;
}

/**
 * Gives each messenger the free cell nearest to its place on the road. `before` is the last result: a messenger keeps
 * its cell until it finds a better one, so that a newcomer never pushes it from under a finger.
 */
export function placeInLanes(layout: Layout, size: Size, flights: readonly Flight[], before?: Places): Places {
  let scale = 1;
  while (cellsOf(layout, size, scale).length < flights.length) scale *= 0.9;
  const free = new Set(cellsOf(layout, size, scale));
  const points = new Map<string, Point>();
  for (const { key } of flights) {
    const last = before?.points.get(key);
    const kept = [...free].find(({ x, y }) => x === last?.x && y === last.y);
    if (kept !== undefined && free.delete(kept)) points.set(key, kept);
  }
  for (const { key, from, to, progress } of flights) {
    const goal = pointOn(layout, from, to, progress);
    // A step to the side counts for more, so that a messenger would rather queue in its lane than leave it.
    const distance = ({ x, y }: Point): number => Math.round(Math.hypot(2 * (x - goal.x), y - goal.y));
    const own = points.get(key);
    const best = [...(own ? [own] : []), ...free].reduce((a, b) => (distance(b) < distance(a) ? b : a));
    if (own !== undefined) free.add(own);
    free.delete(best);
    points.set(key, best);
  }
  return { scale, points };
}

/** If there is room, each far camp has the same number of lanes. */
function cellsOf({ far, width, height }: Layout, size: Size, scale: number): readonly Point[] {
  const most = Math.floor(width / (size.width * scale));
  const columns = most < far.length ? most : most - (most % far.length);
  const rows = Math.floor(height / (size.height * scale));
  return Array.from({ length: columns * rows }, (_, i) => ({
    x: (width * ((i % columns) + 0.5)) / columns,
    y: (height * (Math.floor(i / columns) + 0.5)) / rows,
  }));
}
