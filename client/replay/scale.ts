/** Maps drawn time to x on the page. Matches the diagram above when that shows the whole game. */
import { marginsFor, TURNED_BELOW } from '../../shared/diagram/picture.ts';
import { wholeOf } from '../../shared/diagram/viewport.ts';

export interface Scale {
  /** In pixels of the page. */
  readonly width: number;
  readonly start: number;
  readonly end: number;
  /** Drawn time at the end. */
  readonly whole: number;
}

/** A margin on each side, where the diagram's time runs down. */
const SIDE = 14;

/** The diagram is at least `least` units long. */
export function scaleFor(width: number, total: number, least: number): Scale {
  if (width < TURNED_BELOW) {
    return { width, start: SIDE, end: Math.max(SIDE + 1, width - SIDE), whole: Math.max(1, total) };
  }
  const { before, after } = marginsFor(width, least);
  return { width, start: before * width, end: (1 - after) * width, whole: wholeOf(total).length };
}

export function xOf({ start, end, whole }: Scale, place: number): number {
  return Math.round((start + ((end - start) * place) / whole) * 10) / 10;
}
