/** The film's timeline. It depends only on the story, so every phone shows the same moment. */
import { MOST_POINTS } from '../../../shared/engine/replay/account.ts';

/** Milliseconds. */
const [FOG, BEAT, CHARGE, CLASH] = [2000, 3000, 1900, 2100];
const BRISK = [1500, 3500, 1500] as const;

export type Frame =
  | { readonly scene: 'fog' | 'charge' | 'clash' | 'over' }
  | { readonly scene: 'beat'; readonly beat: number };

/** `waited`: how long the film had to wait for its record. A battle's film is `brisk`. */
export function frameAt(elapsed: number, beats: number, isFought: boolean, waited = 0, brisk = false): Frame {
  const [fog, beat, clash] = brisk ? BRISK : [FOG, BEAT, CLASH];
  // A long film that is late skips some turning points and stays in step. A short one has none to spare.
  const played = elapsed - (brisk || beats === 0 ? Math.max(fog, waited) : fog);
  if (played < 0) return { scene: 'fog' };
  if (played < beats * beat) return { scene: 'beat', beat: Math.floor(played / beat) };
  const fought = played - beats * beat;
  if (!isFought || fought >= CHARGE + clash) return { scene: 'over' };
  return { scene: fought < CHARGE ? 'charge' : 'clash' };
}

/** The frame of a film that a presenter holds at one turning point. `elapsed` counts from the presenter's click. */
export function heldFrame(beat: number, beats: number, elapsed: number): Frame {
  if (beat < 0) return { scene: 'fog' };
  return beat < beats ? { scene: 'beat', beat } : { scene: elapsed < CHARGE ? 'charge' : 'clash' };
}

/** No film is longer. */
export const LONGEST_FILM = FOG + MOST_POINTS * BEAT + CHARGE + CLASH;
