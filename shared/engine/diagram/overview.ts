/** Fits a whole game into a box. Time runs across a wide box, and down a narrow one. */
import type { Setting } from '../game/header.ts';
import type { JudgedEvent } from '../game/verdict.ts';
import { overviewUnits, pictureLayoutOf, usualEdge, VERTICAL_BELOW_PX, type PictureOptions } from './picture.ts';
import { layOutInRows, MS_PER_UNIT } from './rows.ts';
import type { SpaceTime } from './space-time.ts';
import { markSizeOf } from './view.ts';

/** Marks keep their numbers while their rows are squeezed to no less than this fraction of their length. */
const MAX_SQUEEZED = 0.8;
/** A short game is stretched to at most this many times its length. */
const MAX_STRETCHED = 3;
/** The headings take at most this fraction of the picture's length. */
const MAX_EDGE = 0.45;

export interface Overview {
  readonly rows: SpaceTime;
  readonly options: PictureOptions;
}

/**
 * `drawing` is the fold of `seen` in game time. The box's size is in pixels, which are the picture's units. `edgeFor` gives
 * the room for the lanes' headings.
 */
export function overviewOf(
  drawing: SpaceTime,
  setting: Setting,
  seen: readonly JudgedEvent[],
  { width, height }: { readonly width: number; readonly height: number },
  edgeFor: (turned: boolean) => number = usualEdge,
): Overview {
  const turned = width < VERTICAL_BELOW_PX && width < 1.5 * height;
  const rows = layOutInRows(drawing, setting, seen, { detail: 'less', turned });
  const length = turned ? height : width;
  const edge = Math.max(usualEdge(turned), Math.min(edgeFor(turned), MAX_EDGE * length));
  const { units, drawn } = overviewUnits(length, edge);
  const viewport = { start: 0, length: Math.max(rows.time, (drawn * MS_PER_UNIT) / MAX_STRETCHED) };
  const options = {
    moment: rows.at,
    viewport,
    turned,
    units,
    edge,
    breadth: turned ? width : height,
    layout: 'overview',
  } as const;
  const { gap } = pictureLayoutOf(rows, options).spacing;
  const isReadable =
    drawn * MS_PER_UNIT >= MAX_SQUEEZED * rows.time &&
    rows.marks.every(({ shape }) => markSizeOf({ detail: 'less' }, shape)[turned ? 'width' : 'height'] <= gap);
  return { rows, options: { ...options, detail: isReadable ? 'less' : 'least' } };
}
