/** Prefetches the code that a visitor of the first pages needs next: the course, a lesson, or a multiplayer room. */
import { HAS_SERVER } from '../platform/browser/base.ts';
import { preloadPuzzlePage, preloadRoomPage } from '../platform/browser/navigation.ts';
import { startSoloWorker } from '../platform/net/solo-worker-socket.ts';

/** The delay before prefetching. Many visitors have left by then, and need none. */
const STAYS_MS = 3000;
/** Lets a slow phone finish showing the page first. */
const SETTLES_MS = 1000;

let waiting: ReturnType<typeof setTimeout> | undefined;

/** Loads the code early, to avoid a wait later. Failures are ignored: the component that shows a part reports them. */
async function fetchAll(): Promise<void> {
  void startSoloWorker();
  preloadRoomPage();
  if (HAS_SERVER) await Promise.allSettled([import('socket.io-client')]);
}

export function prefetchNextPages(pathname: string): void {
  clearTimeout(waiting);
  // The course's opening page leads to a puzzle.
  if (pathname === '/course/replicas') waiting = setTimeout(preloadPuzzlePage, SETTLES_MS);
  else if (/^\/($|lessons|course|puzzles)/.test(pathname)) waiting = setTimeout(() => void fetchAll(), STAYS_MS);
}
