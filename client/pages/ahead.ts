/** Prefetches the code that a visitor of the first pages needs next: the course, a lesson, or a multiplayer room. */
import { HAS_SERVER } from '../browser/base.ts';
import { readyPuzzle, readyRoom } from '../browser/navigation.ts';
import { readyAlone } from '../net/alone-worker-socket.ts';

/** Many visitors have left by this time, and need no prefetch. */
const STAYS_MS = 3000;

let waiting: ReturnType<typeof setTimeout> | undefined;

/** Loads the code early, to avoid a wait later. Failures are ignored: the component that shows a part reports them. */
async function fetchAll(): Promise<void> {
  readyAlone();
  readyRoom();
  if (HAS_SERVER) await Promise.allSettled([import('socket.io-client')]);
}

/** Most visitors of the home page start the course. It downloads while the home page renders. */
export function fetchCourse(): void {
  import('./CoursePage.svelte').catch(() => undefined);
}

export function fetchAhead(pathname: string): void {
  clearTimeout(waiting);
  // A puzzle follows the opening.
  if (pathname === '/course/replicas') waiting = setTimeout(readyPuzzle, STAYS_MS);
  else if (/^\/($|lessons|course|puzzles)/.test(pathname)) waiting = setTimeout(() => void fetchAll(), STAYS_MS);
}
