/** Writes the replay's position into the URL: when it stops, and at intervals while it moves. */
import { searchWith, type ReplayPlace } from './address.ts';

/** On each URL change, the browser looks up the page's icon again. It also refuses too many changes. */
const STANDS_MS = 300;
const MOVES_MS = 2000;

/** Runs while the calling component is mounted. */
export function keepAddress(read: () => ReplayPlace): void {
  let timer: ReturnType<typeof setTimeout> | null = null;
  /** The time at which the URL became out of date, if it is. */
  let behind = 0;

  function write(): void {
    timer = null;
    const { pathname, search, hash } = location;
    const wanted = searchWith(search, read());
    if (wanted !== search) history.replaceState(history.state, '', `${pathname}${wanted}${hash}`);
  }

  $effect(() => {
    read();
    const now = performance.now();
    if (timer === null) behind = now;
    else if (now - behind < MOVES_MS) clearTimeout(timer);
    else return;
    timer = setTimeout(write, STANDS_MS);
  });
  $effect(() => () => {
    if (timer !== null) clearTimeout(timer);
  });
}
