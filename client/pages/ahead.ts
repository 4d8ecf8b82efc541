/** What whoever stays on the first pages needs next: a lesson, or a room with others. */
import { HAS_SERVER } from '../browser/base.ts';
import { readyRoom } from '../browser/navigation.ts';
import { readyAlone } from '../net/alone-worker-socket.ts';

/** Many are elsewhere by then, and need nothing of it. */
const STAYS_MS = 3000;

let waiting: ReturnType<typeof setTimeout> | undefined;

/** Then there is nothing to wait for. Whoever shows a part says that it is missing. */
async function fetchAll(): Promise<void> {
  readyAlone();
  readyRoom();
  const line = HAS_SERVER ? [import('socket.io-client')] : [];
  await Promise.allSettled([import('../../shared/lessons/ladder.ts'), ...line]);
}

/** The home page names the files that a game needs. They come while the page is made, and are not read yet. */
export function fetchFiles(): void {
  for (const { content } of document.querySelectorAll<HTMLMetaElement>('meta[name="soon"]')) {
    document.head.append(Object.assign(document.createElement('link'), { rel: 'prefetch', href: content }));
  }
}

export function fetchAhead(pathname: string): void {
  clearTimeout(waiting);
  if (pathname === '/' || pathname.startsWith('/lessons')) waiting = setTimeout(() => void fetchAll(), STAYS_MS);
}
