/** A view of a game: the visible part, the scale, and the position of a moment on a lane. */
import type { Seat } from '../game/seats.ts';
import { binarySearch } from './binary-search.ts';
import {
  positionOnAxis,
  arrowOf,
  pointAt,
  reachOf,
  type TimeAxis,
  type ArrowheadSize,
  type Line,
  type Point,
} from './geometry.ts';
import type { Box } from './labels.ts';
import type { Lane } from './lanes.ts';
import type { Flight, Mark, Period, SpaceTime, Span, Spans } from './space-time.ts';

/** The level of detail: readable stamps, small stamps, or plain squares. */
export type DetailLevel = 'full' | 'less' | 'least';

/**
 *  timed     to the scale of game time, as in an exported picture
 *  rows      each event has the room that its labels need, and the picture scrolls
 *  overview  the lanes are squeezed into the picture's breadth, and only requests and decisions have labels
 */
export type Layout = 'timed' | 'rows' | 'overview';

export interface View {
  readonly state: SpaceTime;
  readonly frame: TimeAxis;
  readonly lanes: readonly Lane[];
  /** Between two lanes. */
  readonly gap: number;
  readonly detail: DetailLevel;
  readonly layout: Layout;
  /** Game time. */
  readonly moment: number;
  /** In drawn time. */
  readonly from: number;
  readonly until: number;
  readonly within: Box;
}

export function laneOf({ lanes }: Pick<View, 'lanes'>, seat: Seat): number {
  for (const lane of lanes) if (lane.seat === seat) return lane.at;
  return 0;
}

export function at(view: Pick<View, 'lanes' | 'frame'>, time: number, seat: Seat): Point {
  return pointAt(view.frame, time, laneOf(view, seat));
}

type Ways = Pick<View, 'lanes' | 'frame' | 'gap' | 'moment' | 'until'>;

export interface DrawnFlight {
  readonly flight: Flight;
  readonly line: Line;
  readonly arrow: ReturnType<typeof arrowOf> | null;
}

/** A letter's line, from its sender to the point that it has reached. */
export function drawFlight(view: Ways, flight: Flight, head: ArrowheadSize): DrawnFlight {
  const { letter, start, end } = flight;
  const a = laneOf(view, letter.from);
  const b = laneOf(view, letter.to);
  const lane = a + (b - a) * reachOf(flight, Math.abs(b - a) / view.gap, view.moment);
  const line = { start: pointAt(view.frame, start, a), end: pointAt(view.frame, end ?? view.until, lane) };
  const { turned } = view.frame;
  const arrow = flight.fate === 'arrived' ? arrowOf(line.start, line.end, turned, head, flight.eye) : null;
  return { flight, line, arrow };
}

export interface PlacedPeriod extends Pick<Period, 'kind' | 'seq' | 'seat'> {
  /** The lane's position, and the period's ends along the time axis. */
  readonly lane: number;
  readonly from: number;
  readonly to: number;
}

/** In drawing order: a raid covers a doubt. */
export function placePeriods(view: Ways, periods: readonly Period[]): readonly PlacedPeriod[] {
  return [...periods]
    .sort((a, b) => Number(a.kind === 'down') - Number(b.kind === 'down'))
    .map(({ kind, seq, seat, start, end }) => ({
      kind,
      seq,
      seat,
      lane: laneOf(view, seat),
      from: positionOnAxis(view.frame, start),
      to: positionOnAxis(view.frame, end ?? view.until),
    }));
}

export interface MarkSize {
  /** The distance from the mark's centre to its act. */
  readonly before: number;
  readonly width: number;
  readonly height: number;
}

const FULL: Readonly<Record<Mark['shape'], MarkSize>> = {
  bracket: { before: 14, width: 24, height: 30 },
  page: { before: 43, width: 70, height: 22 },
  stamp: { before: 29, width: 50, height: 36 },
  ring: { before: 9, width: 18, height: 18 },
  lozenge: { before: 0, width: 14, height: 16 },
  dot: { before: 0, width: 8, height: 8 },
  pennant: { before: 0, width: 16, height: 22 },
  triangle: { before: 0, width: 30, height: 26 },
  diamond: { before: 0, width: 18, height: 20 },
  eye: { before: 0, width: 24, height: 24 },
  badge: { before: 0, width: 26, height: 26 },
};

const LESS: Readonly<Record<Mark['shape'], MarkSize>> = {
  ...FULL,
  bracket: { before: 10, width: 16, height: 20 },
  page: { before: 32, width: 52, height: 18 },
  stamp: { before: 13, width: 24, height: 20 },
  ring: { before: 6, width: 12, height: 12 },
  pennant: { before: 0, width: 12, height: 15 },
  eye: { before: 0, width: 16, height: 16 },
};

export function markSizeOf({ detail }: Pick<View, 'detail'>, shape: Mark['shape']): MarkSize {
  return detail === 'full' ? FULL[shape] : LESS[shape];
}

/** The centre of a mark. The mark ends at its act. */
export function centreOf(view: Pick<View, 'frame' | 'detail'>, shape: Mark['shape'], { x, y }: Point): Point {
  const { before, width, height } = markSizeOf(view, shape);
  if (!view.frame.turned) return { x: x - before, y };
  // The move's own mark is above the act, so the warning goes below it.
  if (shape === 'triangle') return { x, y: y + TRIANGLE_LIFT + 22 };
  // A diamond may follow a stamp, and must not cover its text.
  if (shape === 'stamp') return { x, y: y - height / 2 - 8 };
  return { x, y: y - (before > 0 ? before - width / 2 + height / 2 : 0) };
}

/** How far the middle of a warning triangle stands above the point at which it is drawn. */
export const TRIANGLE_LIFT = 20;

/** What the mark of an act at this point covers. */
export function markBox(view: Pick<View, 'frame' | 'detail'>, shape: Mark['shape'], point: Point): Box {
  const { width, height } = markSizeOf(view, shape);
  const { x, y } = centreOf(view, shape, point);
  if (shape === 'pennant') return { x, y: y - height, width, height };
  const top = y - height / 2 - (shape === 'triangle' ? TRIANGLE_LIFT : 0);
  return { x: x - width / 2, y: top, width, height };
}

/** The spans that overlap this range of drawn time. One that ends more than `longest` after the range must also start after it. */
export function spansIn<T extends Span>({ open, done, longest }: Spans<T>, from: number, to: number): readonly T[] {
  const ended = done.slice(
    binarySearch(done, ({ end }) => (end ?? 0) >= from),
    binarySearch(done, ({ end }) => (end ?? 0) - to > longest),
  );
  return [...ended, ...open].filter(({ start }) => start <= to);
}

export function marksBetween({ marks }: SpaceTime, from: number, to: number): readonly Mark[] {
  return marks.slice(
    binarySearch(marks, ({ time }) => time >= from),
    binarySearch(marks, ({ time }) => time > to),
  );
}
