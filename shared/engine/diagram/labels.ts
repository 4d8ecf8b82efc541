/**
 * Places labels. Each label names its possible places in order, and gets the first free one. A label without a free
 * place is shortened or left out; the list beside the picture has its text. One that must be shown lies on its own line
 * instead, or moves further away with a leader line that joins it to what it names.
 */
import type { Line, Point } from './geometry.ts';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface LabelPosition {
  /** The start, middle or end of the first text line, on its baseline. */
  readonly at: Point;
  readonly anchor: 'start' | 'middle' | 'end';
}

export interface LabelToPlace {
  readonly key: string;
  readonly lines: readonly string[];
  /** Shown instead of the lines if they fit nowhere. */
  readonly short?: string | undefined;
  /** The minimum width, for a label that is wider than its text. */
  readonly width?: number;
  /** The label has its own background and may cover letters. */
  readonly opaque?: boolean;
  /** If no place is free, the label may cover letters. */
  readonly needed?: boolean;
  /** If no place is free, the label goes to the nearest free space, with a leader to one of these points. */
  readonly targets?: readonly Point[] | undefined;
  /** If no place is free, the label takes whichever of these places on its own line covers the fewest letters. */
  readonly onLine?: readonly LabelPosition[] | undefined;
  /** The label may cover a lane. */
  readonly inLane?: boolean;
  /** The label names a cross, and so may stand close to one. */
  readonly byCross?: boolean;
  /** The label stands close to its letter, and no other letter may be as close. */
  readonly alone?: boolean;
  /** The lines are a wrapped sentence, which may also be set as this one line. */
  readonly unwrapped?: string;
  readonly positions: readonly LabelPosition[];
}

export interface Label extends LabelPosition {
  readonly key: string;
  readonly lines: readonly string[];
  readonly box: Box;
  readonly leader?: Line;
}

export const LINE_HEIGHT = 16;
/** The height of the text above the baseline, and below it. */
const ASCENT = 11;
const DESCENT = 4;

/** Widths of characters at a font size of 14 units, in the widest of the usual bold fonts. */
const WIDTHS = [
  [/[ijlI .,:’]/, 5.2],
  [/[ftr()-]/, 6.7],
  [/[cszxy]/, 8.6],
  [/[mwMW%@]/, 15],
  [/[a-z\d“”]/, 9.8],
  [/[!-\u052f]/, 11.7],
  [/\p{Emoji}/u, 18],
] as const;
const widths = new Map<string, number>();

/** Estimates the width of a text at a font size of 14 units. Other characters, such as Chinese ones, are square. */
export function widthOf(words: string): number {
  let total = 0;
  for (const sign of words) {
    const width = widths.get(sign) ?? WIDTHS.find(([signs]) => signs.test(sign))?.[1] ?? 14.5;
    widths.set(sign, width);
    total += width;
  }
  return total;
}

function boxOf(lines: readonly string[], least: number, { at, anchor }: LabelPosition, size: number): Box {
  const width = Math.max(least, ...lines.map(widthOf)) * size;
  const height = (ASCENT + DESCENT + (lines.length - 1) * LINE_HEIGHT) * size;
  return { x: at.x - width * { start: 0, middle: 0.5, end: 1 }[anchor], y: at.y - ASCENT * size, width, height };
}

export interface Obstacles {
  readonly within: Box;
  readonly lines: readonly Line[];
  readonly boxes: readonly Box[];
  readonly lanes?: readonly Box[];
  /** The space around each cross, in which any label would seem to name the captured letter. */
  readonly losses?: readonly Box[];
}

/** `size` is the scale factor of the text. */
export function placeLabels(
  wanted: readonly LabelToPlace[],
  { within, lines, boxes, lanes = [], losses = [] }: Obstacles,
  size = 1,
): readonly Label[] {
  const lineGrid = new Grid<Line>(lines, ({ start, end }) => boxBetween(start, end), lineCrossesBox);
  const taken = new Grid<Box>(boxes, (box) => box, boxesOverlap);
  const leaders: Line[] = [];
  const labels: Label[] = [];
  let searches = 0;
  const isClear = (box: Box, inLane = false, byCross = false): boolean =>
    contains(within, box) &&
    (inLane || !lanes.some((lane) => boxesOverlap(lane, box))) &&
    !taken.meets(padded(box)) &&
    (byCross || !losses.some((loss) => boxesOverlap(loss, box))) &&
    !leaders.some((leader) => lineCrossesBox(leader, box));

  function beside(
    { key, lines: words, width = 0, inLane, byCross, alone, positions }: LabelToPlace,
    onLetters = false,
  ): Label | undefined {
    for (const position of positions) {
      const box = boxOf(words, width, position, size);
      if (!isClear(box, inLane, byCross) || (!onLetters && lineGrid.meets(box))) continue;
      if (!alone || lineGrid.count(padded(box)) <= 1) return { key, lines: words, box, ...position };
    }
    return undefined;
  }

  function upon({ key, lines: words, onLine = [] }: LabelToPlace): Label | undefined {
    const free = onLine
      .map((position) => ({ key, lines: words, box: boxOf(words, 0, position, size), ...position }))
      .filter(({ box }) => isClear(box));
    return free.sort((a, b) => lineGrid.count(a.box) - lineGrid.count(b.box))[0];
  }

  function apart({ key, lines: given, unwrapped, width = 0, targets = [] }: LabelToPlace): Label | undefined {
    const [middle] = targets;
    if (middle === undefined) return undefined;
    searches += 1;
    let best:
      | { readonly cost: number; readonly box: Box; readonly leader: Line; readonly words: readonly string[] }
      | undefined;
    for (const words of unwrapped === undefined ? [given] : [given, [unwrapped]]) {
      const shape = boxOf(words, width, { at: middle, anchor: 'start' }, size);
      // The search widens only while a longer leader could still be the best.
      for (let gap = LEADER.step; gap <= LEADER.longest && gap < (best?.cost ?? Infinity); gap += LEADER.step) {
        for (const box of boxesAround(middle, shape, gap, within)) {
          if (!isClear(box, true)) continue;
          const leader = leaderTo(box, targets);
          let cost = lengthOf(leader);
          if (cost < LEADER.step) continue;
          if (lanes.some((lane) => boxesOverlap(lane, box))) cost += PENALTY.onLane;
          if (cost >= (best?.cost ?? Infinity)) continue;
          cost += lineGrid.count(box) * PENALTY.onLetter;
          if (
            boxes.some(
              (mark) =>
                lineCrossesBox(leader, mark) && !boxesOverlap(padded(mark), { ...leader.end, width: 0, height: 0 }),
            )
          )
            cost += PENALTY.throughMark;
          if (labels.some((other) => lineCrossesBox(leader, other.box))) cost += PENALTY.throughLabel;
          if (cost < (best?.cost ?? Infinity)) best = { cost, box, leader, words };
        }
      }
    }
    if (best === undefined) return undefined;
    const { box, leader, words } = best;
    // The box is wider than its text, so the text keeps to the leader's side.
    const anchor = leader.start.x > box.x + box.width / 2 ? 'end' : 'start';
    const at = { x: anchor === 'end' ? box.x + box.width : box.x, y: box.y + ASCENT * size };
    return { key, lines: words, box, at, anchor, leader };
  }

  for (const one of wanted) {
    const { opaque, needed, short } = one;
    const label =
      beside(one, opaque) ??
      (needed ? beside(one, true) : undefined) ??
      upon(one) ??
      (short ? (beside({ ...one, lines: [short] }) ?? upon({ ...one, lines: [short] })) : undefined) ??
      (searches < LEADER.most * Math.max(1, within.height / 1000)
        ? apart(short ? { ...one, lines: [short] } : one)
        : undefined);
    if (label === undefined) continue;
    labels.push(label);
    taken.add(label.box);
    if (label.leader !== undefined) leaders.push(label.leader);
  }
  return labels;
}

/** A label moves away in steps. More than `most` leaders in 1,000 units of height would be mistaken for letters. */
const LEADER = { step: 9, longest: 162, most: 12 };
/** The cost of each flaw in a position, expressed as an equivalent length of leader line. */
const PENALTY = { onLetter: 50, onLane: 110, throughMark: 60, throughLabel: 150 };

/** Positions of the shape on all four sides of the point, `gap` away from it. Those above and below are kept in view. */
function boxesAround({ x, y }: Point, { width, height }: Box, gap: number, within: Box): readonly Box[] {
  const left = x - gap - width;
  const right = x + gap;
  const top = y - gap - height;
  const bottom = y + gap;
  const boxes: Box[] = [];
  for (let at = Math.min(right, within.x + within.width - width - 1); at >= Math.max(left, within.x); at -= 32)
    boxes.push({ x: at, y: top, width, height }, { x: at, y: bottom, width, height });
  for (let at = top; at <= bottom; at += 16)
    boxes.push({ x: left, y: at, width, height }, { x: right, y: at, width, height });
  return boxes;
}

const lengthOf = ({ start, end }: Line): number => Math.sqrt((end.x - start.x) ** 2 + (end.y - start.y) ** 2);

function leaderTo({ x, y, width, height }: Box, targets: readonly Point[]): Line {
  return targets
    .map((end) => ({
      start: { x: Math.min(x + width, Math.max(x, end.x)), y: Math.min(y + height, Math.max(y, end.y)) },
      end,
    }))
    .reduce((a, b) => (lengthOf(b) < lengthOf(a) ? b : a));
}

/** Breaks a text into lines of about equal width, at spaces and between Chinese characters. */
export function wrapText(text: string, most: number): readonly string[] {
  const even = widthOf(text) / Math.ceil(widthOf(text) / most);
  const lines = [''];
  for (const word of text.match(/“?(?:[\u4e00-\u9fff][，：”]*|[^\s\u4e00-\u9fff]+)\s*/g) ?? []) {
    const line = lines.pop() ?? '';
    lines.push(...(line !== '' && widthOf(line) + widthOf(word) / 3 > even ? [line, word] : [line + word]));
  }
  return lines.map((line) => line.trim());
}

/** Pads a box, so that adjacent labels do not read as one. */
const padded = ({ x, y, width, height }: Box): Box => ({ x: x - 4, y: y - 4, width: width + 8, height: height + 8 });

const SQUARE = 96;

/** A grid of obstacles. Only nearby squares are searched, so the cost of a label does not grow with the picture. */
class Grid<T> {
  readonly #squares = new Map<number, T[]>();
  readonly #boxOf: (each: T) => Box;
  readonly #meet: (each: T, box: Box) => boolean;

  constructor(all: readonly T[], boxOf: (each: T) => Box, meet: (each: T, box: Box) => boolean) {
    this.#boxOf = boxOf;
    this.#meet = meet;
    for (const each of all) this.add(each);
  }

  add(each: T): void {
    for (const square of squaresOf(this.#boxOf(each))) {
      const there = this.#squares.get(square);
      if (there === undefined) this.#squares.set(square, [each]);
      else there.push(each);
    }
  }

  count(box: Box): number {
    const near = new Set(squaresOf(box).flatMap((square) => this.#squares.get(square) ?? []));
    return [...near].filter((each) => this.#meet(each, box)).length;
  }

  meets(box: Box): boolean {
    return squaresOf(box).some((square) => this.#squares.get(square)?.some((each) => this.#meet(each, box)));
  }
}

/** Squares in a column have consecutive keys. */
const COLUMN = 4096;

function squaresOf({ x, y, width, height }: Box): readonly number[] {
  const squares: number[] = [];
  for (let column = Math.floor(x / SQUARE); column <= Math.floor((x + width) / SQUARE); column += 1) {
    for (let row = Math.floor(y / SQUARE); row <= Math.floor((y + height) / SQUARE); row += 1)
      squares.push(column * COLUMN + row);
  }
  return squares;
}

function boxBetween(a: Point, b: Point): Box {
  return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}

export function boxesOverlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

export function contains(outer: Box, { x, y, width, height }: Box): boolean {
  return x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;
}

/** Whether the line meets the box. Clips the line against each side (Liang and Barsky) and checks for a remainder. */
export function lineCrossesBox({ start, end }: Line, { x, y, width, height }: Box): boolean {
  const dx = end.x - start.x;
  const dy = end.y - start.y;
  let from = 0;
  let to = 1;
  const sides = [
    [-dx, start.x - x],
    [dx, x + width - start.x],
    [-dy, start.y - y],
    [dy, y + height - start.y],
  ] as const;
  for (const [step, room] of sides) {
    if (step === 0) {
      if (room < 0) return false;
    } else if (step < 0) from = Math.max(from, room / step);
    else to = Math.min(to, room / step);
  }
  return from <= to;
}
