/** Downloads the app's own files over a connection that may drop or stall at any time. */
import { sleepMs, untilReachable } from './reachable.ts';

/** A silence this long may mean a dead connection. */
const SUSPECT_MS = 1500;
/** Dead connections may fill the browser's pool, so that no probe gets out. After this silence, they are closed anyway. */
const GIVE_UP_MS = 6000;
/** Once the server is reachable again, a stalled request gets this long to resume. */
const RESUME_MS = 500;
const RETRY_MS = 1000;

let interrupted = $state(0);
/** Fires whenever any download receives data. A request that is queued behind others is silent, but not stalled. */
const progress = new EventTarget();

export const downloads = {
  /** Reactive. True while a download is waiting for the network to return. */
  get areInterrupted(): boolean {
    return interrupted > 0;
  },
};

/** Aborts a request that stays silent although the server answers others. `patience` multiplies the waits. */
function abortIfStalled(request: AbortController, patience: number): void {
  let silence: ReturnType<typeof setTimeout> | undefined;
  const check = async (): Promise<void> => {
    const suspected = silence;
    await Promise.race([
      untilReachable().then(() => sleepMs(RESUME_MS)),
      sleepMs((GIVE_UP_MS - SUSPECT_MS) * patience),
    ]);
    if (silence === suspected) request.abort();
  };
  const restart = (): void => {
    clearTimeout(silence);
    silence = setTimeout(() => void check(), SUSPECT_MS * patience);
  };
  restart();
  progress.addEventListener('progress', restart, { signal: request.signal });
  request.signal.addEventListener('abort', () => clearTimeout(silence));
}

interface Downloaded {
  readonly response: Response;
  readonly text: string;
}

/** Null if the download should be retried. */
async function attempt(url: string, request: AbortController): Promise<Downloaded | null> {
  try {
    const response = await fetch(url, { signal: request.signal });
    if (response.status >= 500 || response.status === 408 || response.status === 429) return null;
    const reader = response.body?.getReader();
    const decoder = new TextDecoder();
    let text = '';
    for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
      progress.dispatchEvent(new Event('progress'));
      text += decoder.decode(part.value, { stream: true });
    }
    return { response, text };
  } catch {
    return null;
  }
}

/**
 * Downloads a file into the browser's cache, and returns its text. Retries while the network is down, and rejects only if
 * the server refuses.
 */
export async function download(url: string): Promise<string> {
  let patience = 1;
  const watchedAttempt = (): Promise<Downloaded | null> => {
    const request = new AbortController();
    abortIfStalled(request, patience);
    return attempt(url, request).finally(() => {
      // Doubles the timeouts, because a very slow connection looks like a stall and must succeed eventually.
      if (request.signal.aborted) patience *= 2;
      request.abort();
    });
  };

  let file = await watchedAttempt();
  if (file === null) {
    interrupted += 1;
    for (let wait = 0; file === null; wait = RETRY_MS) {
      await Promise.all([untilReachable(), sleepMs(wait)]);
      file = await watchedAttempt();
    }
    interrupted -= 1;
  }
  if (!file.response.ok) throw new Error(`${url}: ${file.response.status}`);
  return file.text;
}
