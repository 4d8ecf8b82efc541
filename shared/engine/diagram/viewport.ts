/** The part of a game that is in view, in drawn time. */

export interface Viewport {
  readonly start: number;
  readonly length: number;
}

/** Milliseconds of drawn time in one picture, at the usual scale. */
export const VIEWPORT_MS = 60_000;

/** The shortest viewport. It shows a few acts. */
const CLOSEST = 4000;

/** The minimum viewport length for the whole of a finished game. */
const SHORTEST = 20_000;

export function wholeViewport(total: number): Viewport {
  return { start: 0, length: Math.max(SHORTEST, total) };
}

export function clampViewport({ start, length }: Viewport, whole: Viewport): Viewport {
  const fitting = Math.min(whole.length, Math.max(CLOSEST, length));
  return { start: Math.min(whole.length - fitting, Math.max(0, start)), length: fitting };
}
