/** Where the letters lie in the valley of a room's card. Positions are fractions of its width and height. */
import type { Seat } from '../../../shared/engine/game/seats.ts';
import type { Point } from '../../ui/board/hill.ts';
import type { LetterUnderWay } from './room-card-model.svelte.ts';

export interface PlacedLetter extends LetterUnderWay {
  readonly from: Point;
  readonly to: Point;
  readonly at: Point;
  /** There is room to say what it is. */
  readonly isLabelled: boolean;
}

/** The hills take this much of the height on each side. */
const HILL = 0.3;
/** The space that a label needs around its middle. */
const LABEL = { x: 0.36, y: 0.26 };

/** Older letters come first, and keep their labels. */
export function placeLetters(
  letters: readonly LetterUnderWay[],
  far: readonly Seat[],
  near: readonly Seat[],
): readonly PlacedLetter[] {
  function gateOf(seat: Seat): Point {
    const row = far.includes(seat) ? far : near;
    return { x: (row.indexOf(seat) + 0.5) / row.length, y: row === far ? HILL : 1 - HILL };
  }
  const labels: Point[] = [];
  return letters.map((one) => {
    const [from, to] = [gateOf(one.letter.from), gateOf(one.letter.to)];
    const at = { x: from.x + (to.x - from.x) * one.progress, y: from.y + (to.y - from.y) * one.progress };
    const isLabelled = labels.every(({ x, y }) => Math.abs(x - at.x) >= LABEL.x || Math.abs(y - at.y) >= LABEL.y);
    if (!isLabelled) return { ...one, from, to, at, isLabelled };
    // A label mustn't stick out of the card.
    const inside = { ...at, x: Math.min(1 - LABEL.x / 2, Math.max(LABEL.x / 2, at.x)) };
    labels.push(inside);
    return { ...one, from, to, at: inside, isLabelled };
  });
}
