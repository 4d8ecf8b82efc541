/** Keeps messengers apart, so that each can be tapped. The valley is cut into cells, and a cell holds one messenger. */
import type { Point } from '../../ui/board/hill.ts';
import { pointOnRoad, type BoardFlight, type Layout } from '../../ui/board/layout.ts';

/** The room that a messenger needs, in pixels. */
interface Size {
  readonly width: number;
  readonly height: number;
}

interface Cell extends Point {
  readonly column: number;
  readonly row: number;
}

export interface LanePlacement {
  /** Below 1 if the messengers have to shrink for all of them to fit. */
  readonly scale: number;
  readonly points: ReadonlyMap<string, Cell>;
}

/**
 * Gives each messenger the free cell nearest to how far it has come. `before` is the last
 * result: a messenger keeps its cell until a neighbouring one is better, so that a newcomer never pushes it from under
 * a finger, and it never passes over another.
 */
export function placeInLanes(
  layout: Layout,
  size: Size,
  flights: readonly BoardFlight[],
  before?: LanePlacement,
): LanePlacement {
  let scale = 1;
  while (cellsOf(layout, size, scale).length < flights.length) scale *= 0.9;
  const free = new Set(cellsOf(layout, size, scale));
  const points = new Map<string, Cell>();
  for (const { key } of flights) {
    const last = before?.points.get(key);
    const kept = [...free].find(({ x, y }) => x === last?.x && y === last.y);
    if (kept !== undefined && free.delete(kept)) points.set(key, kept);
  }
  for (const { key, from, to, progress } of flights) {
    // Traffic keeps to the left, so that messengers don't meet head on.
    const side = layout.far.includes(to) ? -1 : 1;
    const point = pointOnRoad(layout, from, to, progress);
    // It keeps to the lane of the far camp that it serves, so that letters from one sender don't bunch up.
    const served = [to, from].find((seat) => layout.far.includes(seat));
    const x = served === undefined ? point.x : (layout.width * (layout.far.indexOf(served) + 0.5)) / layout.far.length;
    const goal = { x: x + (side * size.width) / 4, y: point.y };
    // Sideways distance counts double, so that a messenger queues in its lane rather than leaving it.
    const distance = ({ x, y }: Point): number => Math.round(Math.hypot(2 * (x - goal.x), y - goal.y));
    const own = points.get(key);
    const open = own === undefined ? [...free] : [own, ...[...free].filter((cell) => isBeside(cell, own))];
    const best = open.reduce((a, b) => (distance(b) < distance(a) ? b : a));
    if (own !== undefined) free.add(own);
    free.delete(best);
    points.set(key, best);
  }
  return { scale, points };
}

const isBeside = (a: Cell, b: Cell): boolean => Math.abs(a.column - b.column) + Math.abs(a.row - b.row) === 1;

/** If there is room, each far camp has the same number of lanes. */
function cellsOf({ far, width, height }: Layout, size: Size, scale: number): readonly Cell[] {
  const most = Math.floor(width / (size.width * scale));
  const columns = most < far.length ? most : most - (most % far.length);
  const rows = Math.floor(height / (size.height * scale));
  return Array.from({ length: columns * rows }, (_, i) => {
    const column = i % columns;
    const row = Math.floor(i / columns);
    return { column, row, x: (width * (column + 0.5)) / columns, y: (height * (row + 0.5)) / rows };
  });
}
