/** Tells a desk or a puzzle that the student's instructor has sent a hint. */
import { getContext, setContext } from 'svelte';

export interface SentHint {
  /** Changes with each hint that is sent. Null if there is none, or the student has moved since. */
  readonly id: number | null;
  /** The instructor's own words. Empty if there are none. */
  readonly note: string;
  /** The screen adds no hint of its own, so the student gets only what the instructor saw. */
  readonly noteOnly: boolean;
  /** Call it once the hint is on screen. Otherwise the page shows it as a notice. */
  readonly markShown: () => void;
  /** Call it when the student moves. */
  readonly heed: () => void;
}

const NO_HINT: SentHint = { id: null, note: '', noteOnly: false, markShown: () => {}, heed: () => {} };
const SENT_HINT = Symbol('sent hint');

export function provideSentHint(hint: SentHint): void {
  setContext(SENT_HINT, hint);
}

/** Call it during component initialisation. Outside a meeting, no hint ever comes. */
export function useSentHint(): SentHint {
  return getContext<SentHint | undefined>(SENT_HINT) ?? NO_HINT;
}
