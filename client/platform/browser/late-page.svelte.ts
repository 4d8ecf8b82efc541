/** Retries loading a page's code until it succeeds. The router alone would wait forever and show no error. */
import { downloads } from './download.svelte.ts';

const AGAIN_MS = 2000;

/** Loads the awaited page as a new document. Null while the user waits for no page. */
let loadWhole = $state<(() => void) | null>(null);
let failing = $state(false);

export const pendingPage = {
  /** True if the user is waiting for a page and loading fails. */
  get missed(): boolean {
    return loadWhole !== null && (failing || downloads.areInterrupted);
  },
  /** Call it when a page is requested, and with null when that page is shown. */
  want(load: typeof loadWhole): void {
    loadWhole = load;
  },
};

/** True if the server no longer has this script. It has then been upgraded, and retrying the old files is useless. */
const isOutdated = (): Promise<boolean> =>
  fetch(import.meta.url, { method: 'HEAD', cache: 'no-store' }).then(
    ({ status }) => status === 404,
    () => false,
  );

export async function loadWithRetry<Page>(page: () => Promise<Page>): Promise<Page> {
  for (;;) {
    try {
      const here = await page();
      failing = false;
      return here;
    } catch {
      failing = true;
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
      if (pendingPage.missed && (await isOutdated())) loadWhole?.();
    }
  }
}
