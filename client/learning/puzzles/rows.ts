/** Spaces the rows of waiting letters, in pixels, so that they overlap neither each other nor the red army's power buttons. */
import { fanOutFraction, hillDepthOf } from '../../ui/board/layout.ts';
import type { BoardPosition } from './board-position.ts';

type Rows = Pick<BoardPosition, 'rows' | 'targets' | 'near'> & {
  /** The window is as low as a phone on its side. */
  readonly isLow: boolean;
};

/** Rows are tightest beneath the far camps' power buttons, so there each gets room for its badge, if the window has it. */
const rowHeight = ({ targets, isLow }: Rows): number => (targets === 'far' && !isLow ? 54 : 46);
/** The heights of a camp's power buttons, and of the part of each hill that a letter may not cover. */
const POWERS = 35;
const FAR_HILL = 17;
const NEAR_HILL = 33;

export function minValleyHeight(picture: Rows): number {
  const { rows, targets } = picture;
  return (
    (targets === undefined ? FAR_HILL : POWERS) + rows * rowHeight(picture) + (targets === 'all' ? POWERS : NEAR_HILL)
  );
}

/** `inset`: how far the power buttons extend into the valley. `progress`: each row's place on a road from the near edge. */
export function layOutLetterRows(picture: Rows, height: number): { inset: number; progress: number[] } {
  const { rows, targets, near } = picture;
  const pitch = rowHeight(picture);
  const ridge = hillDepthOf({ height });
  const road = height - 2 * ridge;
  const spareAbove = (y: number, taken: number): number => Math.max(0, y - taken - (rows - 0.5) * pitch);
  const inLanes = height - ridge - fanOutFraction({ near, height }) * road;
  const last = targets === 'all' ? Math.min(inLanes, height - POWERS - pitch / 2) : inLanes;
  const inset = Math.min(ridge - 8, spareAbove(last, POWERS));
  const top = targets === undefined ? ridge - 6 : inset + POWERS;
  const step = pitch + spareAbove(last, top) / (rows - 0.6);
  const progress = Array.from({ length: rows }, (_, row) => (height - ridge - last + (rows - 1 - row) * step) / road);
  return { inset, progress };
}
