/**
 * Places labels. Each label names its possible places in order, and gets the first free one. A label without a free
 * place is shortened or left out; the list beside the picture has its text.
 */
import type { Line, Point } from './geometry.ts';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Place {
  /** The start or end of the first text line, on its baseline. */
  readonly at: Point;
  readonly anchor: 'start' | 'end';
}

export interface Wanted {
  readonly key: string;
  readonly lines: readonly string[];
  /** Shown instead of the lines if they fit nowhere. */
  readonly short?: string | undefined;
  /** The minimum width, for a label that is wider than its text. */
  readonly width?: number;
  /** Extra space to keep free above the text. */
  readonly headroom?: number;
  /** The label has its own background and may cover letters. */
  readonly opaque?: boolean;
  /** If no place is free, the label may cover letters. */
  readonly needed?: boolean;
  /** The label may cover a lane. */
  readonly inLane?: boolean;
  readonly places: readonly Place[];
}

export interface Label extends Place {
  readonly key: string;
  readonly lines: readonly string[];
  readonly box: Box;
}

export const LINE_HEIGHT = 16;
/** The height of the text above the baseline, and below it. */
const ASCENT = 11;
const DESCENT = 4;
/** A safety factor for text width, because fonts differ. */
const SLACK = 1.15;

/** Estimates the width of a text at a font size of 14 units. Chinese characters are square. */
export function widthOf(words: string): number {
  let width = 0;
  for (const sign of words) width += sign.charCodeAt(0) > 0x2e7f ? 14 : 7.6;
  return width * SLACK;
}

function boxOf(lines: readonly string[], least: number, { at, anchor }: Place, size: number): Box {
  const width = Math.max(least, ...lines.map(widthOf)) * size;
  const height = (ASCENT + DESCENT + (lines.length - 1) * LINE_HEIGHT) * size;
  return { x: anchor === 'start' ? at.x : at.x - width, y: at.y - ASCENT * size, width, height };
}

export interface Obstacles {
  /** Labels must fit inside this box. */
  readonly within: Box;
  readonly lines: readonly Line[];
  readonly boxes: readonly Box[];
  readonly lanes?: readonly Box[];
}

/** `size` is the scale factor of the text. */
export function placeLabels(
  wanted: readonly Wanted[],
  { within, lines, boxes, lanes = [] }: Obstacles,
  size = 1,
): readonly Label[] {
  const lineGrid = new Grid<Line>(lines, ({ start, end }) => boxBetween(start, end), crosses);
  const taken = new Grid<Box>(boxes, (box) => box, overlap);
  const placed = (label: Wanted): Label | null => {
    const {
      key,
      lines: words,
      width = 0,
      headroom = 0,
      opaque = false,
      needed = false,
      inLane = false,
      places,
    } = label;
    const isFree = (onLetters: boolean) => (place: Place) => {
      const box = boxOf(words, width, place, size);
      if (!inLane && lanes.some((lane) => overlap(lane, box))) return false;
      return contains(within, box) && !taken.meets(padded(box)) && (onLetters || !lineGrid.meets(box));
    };
    const place = places.find(isFree(opaque)) ?? (needed ? places.find(isFree(true)) : undefined);
    if (place === undefined) return null;
    const box = boxOf(words, width, place, size);
    taken.add({ ...box, y: box.y - headroom, height: box.height + headroom });
    return { key, lines: words, box, ...place };
  };
  return wanted.flatMap(
    (label) => placed(label) ?? (label.short ? placed({ ...label, lines: [label.short] }) : null) ?? [],
  );
}

/** Pads a box on both sides, so that adjacent labels do not read as one. */
const padded = ({ x, width, ...rest }: Box): Box => ({ ...rest, x: x - 3, width: width + 6 });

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

export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

function contains(outer: Box, { x, y, width, height }: Box): boolean {
  return x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;
}

/** Whether the line meets the box. Clips the line against each side (Liang and Barsky) and checks for a remainder. */
export function crosses({ start, end }: Line, { x, y, width, height }: Box): boolean {
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  let [from, to] = [0, 1];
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
