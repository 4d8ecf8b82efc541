/** The timeline of a night's film. It depends only on the verdict, so every phone shows the same moment. */

// Durations in milliseconds. A long march shortens `STEP`, so that it takes no longer than `MARCH`.
const FOG = 1500;
const STEP = 1300;
const MARCH = 9600;
const HALT = 4500;
const SUSPENSE = 2000;
const REVEAL = 5000;

interface Frame {
  readonly shot: 'fog' | 'march' | 'halt' | 'suspense' | 'reveal' | 'over';
  /** How many forts have fallen so far. */
  readonly run: number;
}

export function nightFrameAt(elapsed: number, taken: number, hasTurncoat: boolean): Frame {
  if (elapsed < FOG) return { shot: 'fog', run: 0 };
  const step = Math.min(STEP, MARCH / taken);
  const halted = elapsed - FOG - taken * step;
  if (halted < 0) return { shot: 'march', run: Math.floor((elapsed - FOG) / step) + 1 };
  if (halted < HALT) return { shot: 'halt', run: taken };
  if (!hasTurncoat || halted >= HALT + SUSPENSE + REVEAL) return { shot: 'over', run: taken };
  return { shot: halted < HALT + SUSPENSE ? 'suspense' : 'reveal', run: taken };
}
