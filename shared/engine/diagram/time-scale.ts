/** Maps game time to drawn time. Long waits are shortened, and the events of one moment are spread out. */
import { binarySearch } from './binary-search.ts';

/** A point where the mapping from game time to drawn time jumps. */
interface Fold {
  /** From game time `at` on, drawn time goes on from `time`. */
  readonly at: number;
  readonly time: number;
  /** Milliseconds that are not drawn. 0 if the fold adds drawn time instead. */
  readonly skipped: number;
}

/** Mutated in place by its single owner. */
export interface TimeScale {
  /** The game time and drawn time of the last event. */
  at: number;
  time: number;
  /** The wait after the last event is shortened to this many milliseconds. */
  longest: number;
  readonly folds: Fold[];
  /** Every event's game time and drawn time. */
  readonly moments: { readonly seq: number; readonly at: number; readonly time: number }[];
}

export function newTimeScale(): TimeScale {
  return { at: 0, time: 0, longest: LONGEST_WAIT, folds: [], moments: [] };
}

/** Longer waits are shortened to this many milliseconds, the length of a long walk. */
export const LONGEST_WAIT = 8000;

/** The drawn time of a moment, after all events of that moment. */
export function drawnTimeOf({ at, time, longest, folds }: TimeScale, moment: number): number {
  if (moment >= at) return time + Math.min(moment - at, longest);
  const fold = folds[binarySearch(folds, (each) => each.at > moment) - 1];
  return fold === undefined ? moment : fold.time + Math.max(0, moment - fold.at - fold.skipped);
}

/** The drawn time of an event. An unknown event gets the time of the event before it. */
export function timeOfSeq({ moments }: TimeScale, seq: number): number {
  return moments[binarySearch(moments, (each) => each.seq > seq) - 1]?.time ?? 0;
}

/** Advances the scale to an event, which is drawn at `earliest` or later. */
export function passTime(state: TimeScale, seq: number, at: number, earliest: number): void {
  const gone = at - state.at;
  const { longest } = state;
  if (gone > longest) state.folds.push({ at: state.at + longest, time: state.time + longest, skipped: gone - longest });
  state.time += Math.min(gone, longest);
  state.at = at;
  if (state.time < earliest) {
    state.time = earliest;
    state.folds.push({ at, time: earliest, skipped: 0 });
  }
  state.moments.push({ seq, at, time: state.time });
}
