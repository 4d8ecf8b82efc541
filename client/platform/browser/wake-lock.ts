/**
 * Keeps the screen on until the returned function is called. Where the browser has no wake lock or refuses it (over
 * plain HTTP, or to save the battery), the screen sleeps as usual.
 */
export function keepAwake(): () => void {
  const stopped = new AbortController();
  const { signal } = stopped;
  let lock: WakeLockSentinel | null = null;
  let asking = false;

  const release = (): void => void lock?.release().catch(() => undefined);

  async function acquire(): Promise<void> {
    if (!('wakeLock' in navigator) || document.visibilityState !== 'visible' || asking) return;
    asking = true;
    lock = await navigator.wakeLock.request('screen').catch(() => null);
    asking = false;
    if (signal.aborted) release();
  }

  // The browser releases the lock whenever the page is hidden.
  document.addEventListener('visibilitychange', () => void acquire(), { signal });
  // Safari may grant it only after a gesture.
  document.addEventListener('click', () => void (lock?.released === false || acquire()), { signal });
  void acquire();

  return () => {
    stopped.abort();
    release();
  };
}
