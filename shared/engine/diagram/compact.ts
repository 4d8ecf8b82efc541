/**
 * Letters and marks drawn small, without words: one path for each army and kind of line. It is for a picture with
 * too many letters.
 */
import { armiesOf } from '../game/seats.ts';
import {
  arrowOf,
  box,
  bracket,
  chain,
  closed,
  cross,
  disc,
  lineTo,
  lozenge,
  near,
  pennant,
  triangle,
  type Point,
} from './geometry.ts';
import type { Flight, LineStyle, Mark, Wait } from './space-time.ts';
import { at, wayOf, type View } from './view.ts';

export interface SmallLetters {
  readonly strokes: readonly Stroke[];
  readonly crosses: string;
}

/** One path with all of one army's letters in one kind of line. */
export interface Stroke {
  readonly army: number;
  readonly kind: LineStyle | 'head' | 'open' | 'waiting' | 'walker';
  readonly d: string;
}

export interface SmallMarks {
  readonly promises: string;
  readonly refusals: string;
  readonly votes: string;
  readonly pages: string;
  readonly orders: string;
  readonly glow: string;
  readonly thread: string;
  readonly rule: string;
  readonly lozenges: string;
  readonly violations: string;
}

export interface SmallView extends Pick<View, 'frame' | 'lanes' | 'gap' | 'moment' | 'until'> {
  /** 1, or less where there are many lanes. */
  readonly size: number;
  /** The start and end, across the lanes, of the line that marks a chosen time. */
  readonly across: readonly [number, number];
}

const HEAD = { length: 5.6, half: 2.3, gap: 2, eyeGap: 4 };

export function smallLetters(
  view: SmallView,
  armies: number,
  flights: Iterable<Flight>,
  waits: Iterable<Wait>,
): SmallLetters {
  const { until, size } = view;
  const strokes = new Map<string, string[]>();
  const add = (army: number, kind: Stroke['kind'], d: string) => {
    const key = `${kind} ${army}`;
    const drawn = strokes.get(key);
    if (drawn === undefined) strokes.set(key, [d]);
    else drawn.push(d);
  };
  const crosses: string[] = [];
  for (const flight of flights) {
    const { army, style, fate, eye } = flight;
    const line = wayOf(view, flight);
    if (fate === 'arrived') {
      const arrow = arrowOf(line.start, line.end, view.frame.turned, scaled(size), eye);
      add(army, style, lineTo(arrow));
      add(army, style === 'dashed' ? 'open' : 'head', closed(arrow.head));
      continue;
    }
    add(army, style, lineTo(line));
    if (fate === 'captured') crosses.push(cross(line.end, near(3.6 * size)));
    else add(army, 'walker', disc(line.end, near(2.4 * size)));
  }
  for (const { letter, army, start, end } of waits) {
    const line = { start: at(view, start, letter.to), end: at(view, end ?? until, letter.to) };
    add(army, 'waiting', lineTo(line));
  }
  return { strokes: inOrder(strokes, armies), crosses: crosses.join('') };
}

function scaled(size: number): typeof HEAD {
  const { length, half, gap, eyeGap } = HEAD;
  return { length: length * size, half: half * size, gap: gap * size, eyeGap: eyeGap * size };
}

/** The drawing order, from back to front. */
const KINDS = ['waiting', 'dotted', 'thin', 'thick', 'dashed', 'head', 'open', 'walker'] as const;

function inOrder(strokes: ReadonlyMap<string, readonly string[]>, armies: number): readonly Stroke[] {
  return KINDS.flatMap((kind) =>
    [0, ...armiesOf(armies)].flatMap((army) => {
      const drawn = strokes.get(`${kind} ${army}`);
      return drawn === undefined ? [] : [{ army, kind, d: drawn.join('') }];
    }),
  );
}

type Drawn = { -readonly [Key in keyof SmallMarks]: string };

export function smallMarks(view: SmallView, marks: Iterable<Mark>): SmallMarks {
  const drawn: Drawn = {
    ...{ promises: '', refusals: '', votes: '', orders: '', glow: '', thread: '', rule: '', lozenges: '' },
    ...{ pages: '', violations: '' },
  };
  for (const mark of marks) drawMark(view, mark, drawn);
  return drawn;
}

function drawMark(view: SmallView, mark: Mark, drawn: Drawn): void {
  const { size, frame } = view;
  const point = at(view, mark.time, mark.seat);
  switch (mark.shape) {
    case 'bracket':
      drawn.promises += bracket(before(view, point, 2), near(4 * size), near(12 * size));
      return;
    case 'ring':
      drawn.refusals += disc(before(view, point, 3 * size), near(3 * size));
      return;
    case 'stamp':
      drawn.votes += box(stampAt(view, point), 9 * size, 9 * size);
      if (typeof mark.golden === 'number') drawn.glow += box(stampAt(view, point), 14 * size, 14 * size);
      return;
    case 'page':
      drawn.pages += box(stampAt(view, point), 9 * size, 9 * size);
      return;
    case 'pennant':
      drawn.orders += pennant(point, near(9 * size));
      return;
    case 'triangle': {
      const y = Math.max(12, point.y - 3 * size);
      drawn.violations += triangle({ x: point.x, y }, near(6.5 * size), near(11 * size));
      return;
    }
    case 'diamond': {
      const stamps = (mark.quorum ?? []).map((vote) => stampAt(view, at(view, vote.time, vote.seat)));
      const [from, to] = view.across;
      if (stamps.length > 0) drawn.thread += chain(stamps);
      drawn.rule += frame.turned ? `M${from} ${near(point.y)}H${to}` : `M${near(point.x)} ${from}V${to}`;
      drawn.lozenges += lozenge({ x: point.x + 2 * size, y: point.y }, 5.5 * size, 6.5 * size);
      return;
    }
    case 'lozenge':
    case 'dot':
    case 'eye':
    case 'badge':
      // These marks would be too small to tell apart. A double line shows that a seat knows something.
      return;
  }
}

function before({ frame }: SmallView, { x, y }: Point, by: number): Point {
  return frame.turned ? { x, y: y - by } : { x: x - by, y };
}

/** A stamp ends at the position of its act. */
function stampAt(view: SmallView, point: Point): Point {
  return before(view, point, 4.5 * view.size);
}
