/** Keeps the server up to date with a student's board, at a pace that doesn't depend on how fast they tap. */
import type { PuzzleReport } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';

const INTERVAL_MS = 1500;
/** An unchanged report is repeated after this many intervals, because a restarted server has forgotten it. */
const REPEAT_AFTER = 10;

export type SendProgress = (report: PuzzleReport) => Promise<unknown>;

/** Starts reporting, and returns a function that stops it. */
export function reportProgress(current: () => PuzzleReport, send: SendProgress): () => void {
  let sent = '';
  let quiet = 0;
  const timer = setInterval(() => {
    const report = current();
    const text = JSON.stringify(report);
    quiet += 1;
    if (text === sent && quiet < REPEAT_AFTER) return;
    sent = text;
    quiet = 0;
    void send(report);
  }, INTERVAL_MS);
  return () => clearInterval(timer);
}
