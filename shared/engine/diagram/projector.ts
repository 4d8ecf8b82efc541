/** The space-time diagram, readable from the back of a classroom. It shows the events before a moment on few lanes. */
import { lanesOf, type Lane, type Spacing } from './lanes.ts';
import type { SpaceTime } from './space-time.ts';
import { timeOf } from './time-scale.ts';
import { spansIn } from './view.ts';
import type { Viewport } from './viewport.ts';

/** The width reserved for seat names, before the time axis starts. */
export const PROJECTOR_EDGE = 122;

/** The scale factor of labels on letters and marks, relative to the normal view. diagram.css has the same value. */
export const PROJECTOR_LABEL_SCALE = 1.15;

/** The tightest lane spacing that labels and stamps allow. */
export const PROJECTOR_SPACING: Spacing = { start: 58, gap: 56, silentGap: 56 };

/** The length of the time axis, in units, that the following limits assume. */
const USUAL = 800;
/** Limits on the drawn milliseconds and the letters in one picture. More would be unreadable. */
const LONGEST = 45_000;
const SHORTEST = 12_000;
const MOST = 12;
/** The fraction of the picture after the moment. It leaves room for the labels of the last letters. */
const AFTER = 0.14;

/** Returns a viewport with the moment near its end. */
export function viewportBefore(state: SpaceTime, moment: number, units = USUAL): Viewport {
  const part = units / USUAL;
  const until = timeOf(state, moment);
  const { done, open } = state.flights;
  const starts = [...done, ...open].map(({ start }) => start).sort((a, b) => b - a);
  const crowded = starts[Math.round(MOST * part)] ?? 0;
  const length = Math.max(SHORTEST * part, Math.min(LONGEST * part, until - crowded));
  return { start: Math.max(0, until - length), length: length / (1 - AFTER) };
}

/**
 * Lanes for all generals, and for officers who are active in the viewport. A letter that never arrives adds no lane.
 */
export function projectorLanes(state: SpaceTime, { start, length }: Viewport): readonly Lane[] {
  const late = start + length / 2;
  const writing = new Set(
    spansIn(state.flights, start, start + length).flatMap(({ letter, ...flight }) => [
      ...(flight.start >= start ? [letter.from] : []),
      ...(flight.end !== null || flight.start >= late ? [letter.to] : []),
    ]),
  );
  return lanesOf(state, PROJECTOR_SPACING)
    .filter(({ seat, kind }) => kind === 'general' || writing.has(seat))
    .map((lane, i) => ({ ...lane, at: PROJECTOR_SPACING.start + i * PROJECTOR_SPACING.gap }));
}
