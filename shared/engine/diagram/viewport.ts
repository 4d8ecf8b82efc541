/** The part of a game that is in view, in drawn time. It can be zoomed and moved within the game. */

export interface Viewport {
  readonly start: number;
  readonly length: number;
}

/** Milliseconds of drawn time in one picture, at the default zoom. */
export const IN_VIEW = 60_000;

/** The shortest viewport. It shows a few acts. */
const CLOSEST = 4000;

/** The minimum viewport length for the whole of a finished game. */
const SHORTEST = 20_000;

/** The viewport for the whole of a finished game. */
export function wholeOf(total: number): Viewport {
  return { start: 0, length: Math.max(SHORTEST, total) };
}

/** The viewport for a running game. It starts with spare room, so that the first letters do not move too fast. */
export function wholeSoFar(total: number): Viewport {
  return { start: 0, length: Math.max(IN_VIEW, total) };
}

/** Clamps the wanted viewport to the whole game and to the zoom limit. */
export function within({ start, length }: Viewport, whole: Viewport): Viewport {
  const fitting = Math.min(whole.length, Math.max(CLOSEST, length));
  return { start: Math.min(whole.length - fitting, Math.max(0, start)), length: fitting };
}

/** Scales the length by `factor`. The time `around` keeps its position in the picture. */
export function zoomed({ start, length }: Viewport, factor: number, around: number, whole: Viewport): Viewport {
  const { length: fitting } = within({ start, length: length * factor }, whole);
  return within({ start: around - ((around - start) * fitting) / length, length: fitting }, whole);
}

export function panned({ start, length }: Viewport, by: number, whole: Viewport): Viewport {
  return within({ start: start + by, length }, whole);
}
