/** Draws a crowded diagram's letters and marks without labels, as one path for each army and kind of line. */
import {
  boxPath,
  bracketPath,
  polylinePath,
  polygonPath,
  crossPath,
  discPath,
  linePath,
  lozengePath,
  roundToTenth,
  pennantPath,
  trianglePath,
  type Point,
} from './geometry.ts';
import type { Flight, Mark, AnswerWait } from './space-time.ts';
import { at, drawFlight, type View } from './view.ts';

/** The drawing order, from back to front. */
const KINDS = [
  'rule',
  'thread',
  'glow',
  'waiting',
  'dotted',
  'thin',
  'thick',
  'dashed',
  'head',
  'open',
  'walker',
  'cross',
  'promise',
  'refusal',
  'vote',
  'page',
  'order',
  'diamond',
  'violation',
];

/** One path with everything of one kind. For letters, each army has its own. */
export interface SmallShape {
  readonly kind: (typeof KINDS)[number];
  readonly army: number;
  readonly d: string;
}

type Add = (kind: SmallShape['kind'], d: string, army?: number) => void;
/** The start and end, across the lanes, of the line that marks a chosen time. */
type Across = readonly [number, number];

const HEAD = { length: 5.6, half: 2.3, gap: 2, eyeGap: 4 };

export function smallShapes(
  view: View,
  across: Across,
  flights: readonly Flight[],
  waits: readonly AnswerWait[],
  marks: readonly Mark[],
): readonly SmallShape[] {
  const shapes = new Map<string, SmallShape>();
  const add: Add = (kind, d, army = 0) => {
    const key = `${kind} ${army}`;
    shapes.set(key, { kind, army, d: (shapes.get(key)?.d ?? '') + d });
  };
  for (const flight of flights) {
    const { army, style, fate } = flight;
    const { line, arrow } = drawFlight(view, flight, HEAD);
    add(style, linePath(arrow ?? line), army);
    if (arrow !== null) add(style === 'dashed' ? 'open' : 'head', polygonPath(arrow.head), army);
    else if (fate === 'captured') add('cross', crossPath(line.end, 3.6));
    else add('walker', discPath(line.end, 2.4), army);
  }
  for (const { letter, army, start, end } of waits)
    add('waiting', linePath({ start: at(view, start, letter.to), end: at(view, end ?? view.until, letter.to) }), army);
  for (const mark of marks) drawMark(view, across, mark, add);
  return [...shapes.values()].sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || a.army - b.army);
}

function drawMark(view: View, [from, to]: Across, mark: Mark, add: Add): void {
  const point = at(view, mark.time, mark.seat);
  switch (mark.shape) {
    case 'bracket':
      return add('promise', bracketPath(before(view, point, 2), 4, 12));
    case 'ring':
      return add('refusal', discPath(before(view, point, 3), 3));
    case 'stamp':
      if (typeof mark.golden === 'number') add('glow', boxPath(stampAt(view, point), 14, 14));
      return add('vote', boxPath(stampAt(view, point), 9, 9));
    case 'page':
      return add('page', boxPath(stampAt(view, point), 9, 9));
    case 'pennant':
      return add('order', pennantPath(point, 9));
    case 'triangle':
      return add('violation', trianglePath({ x: point.x, y: Math.max(12, point.y - 3) }, 6.5, 11));
    case 'diamond': {
      const stamps = (mark.quorum ?? []).map((vote) => stampAt(view, at(view, vote.time, vote.seat)));
      if (stamps.length > 0) add('thread', polylinePath(stamps));
      add(
        'rule',
        view.frame.turned ? `M${from} ${roundToTenth(point.y)}H${to}` : `M${roundToTenth(point.x)} ${from}V${to}`,
      );
      return add('diamond', lozengePath({ x: point.x + 2, y: point.y }, 5.5, 6.5));
    }
    default:
      // Other marks would be too small to tell apart. A doubled lane still shows that a seat knows something.
      return undefined;
  }
}

function before({ frame }: View, { x, y }: Point, by: number): Point {
  return frame.turned ? { x, y: y - by } : { x: x - by, y };
}

/** A stamp ends at the position of its act. */
const stampAt = (view: View, point: Point): Point => before(view, point, 4.5);
