/** The film's timeline. It depends only on the story, so every phone shows the same moment. */
import { MAX_TURNING_POINTS } from '#shared/engine/replay/account.ts';

// Milliseconds.
const FOG = 2000;
const BEAT = 3000;
const CHARGE = 1900;
const CLASH = 2100;

export const FILM_TICK_MS = 50;

export type DawnFilmFrame =
  | { readonly shot: 'fog' | 'charge' | 'clash' | 'over' }
  | { readonly shot: 'beat'; readonly beat: number };

/** The film's frame after `elapsed` milliseconds. `waited`: how long the film had to wait for its record. */
export function filmFrameAt(elapsed: number, beats: number, isFought: boolean, waited = 0): DawnFilmFrame {
  // A film that starts late skips turning points to stay in sync. If it has none, it starts when the record arrives.
  const played = elapsed - (beats === 0 ? Math.max(FOG, waited) : FOG);
  if (played < 0) return { shot: 'fog' };
  if (played < beats * BEAT) return { shot: 'beat', beat: Math.floor(played / BEAT) };
  const fought = played - beats * BEAT;
  if (!isFought || fought >= CHARGE + CLASH) return { shot: 'over' };
  return { shot: fought < CHARGE ? 'charge' : 'clash' };
}

/** The frame of a film that a presenter holds at one turning point. `elapsed` counts from the presenter's click. */
export function pausedFrame(beat: number, beats: number, elapsed: number): DawnFilmFrame {
  if (beat < 0) return { shot: 'fog' };
  return beat < beats ? { shot: 'beat', beat } : { shot: elapsed < CHARGE ? 'charge' : 'clash' };
}

/** The maximum length of a film, in milliseconds. */
export const MAX_FILM_MS = FOG + MAX_TURNING_POINTS * BEAT + CHARGE + CLASH;
