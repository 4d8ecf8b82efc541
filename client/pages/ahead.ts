/** Prefetches the code that a visitor of the first pages needs next: the course, a lesson, or a multiplayer room. */
import { HAS_SERVER } from '../browser/base.ts';
import { readyRoom } from '../browser/navigation.ts';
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

/** Prefetches the course and game files that the home page lists. They download while the page renders, and do not run yet. */
export function fetchFiles(): void {
  for (const { content } of document.querySelectorAll<HTMLMetaElement>('meta[name="soon"]')) {
    // Not a prefetch link: Safari ignores those, and Firefox blocks them under our content security policy.
    fetch(content, { priority: 'low' })
      .then((response) => response.blob())
      .catch(() => undefined);
  }
}

export function fetchAhead(pathname: string): void {
  clearTimeout(waiting);
  if (/^\/($|lessons|course|puzzles)/.test(pathname)) waiting = setTimeout(() => void fetchAll(), STAYS_MS);
}
