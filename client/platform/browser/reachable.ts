/** Detects when the server is reachable. The browser's `online` event misses outages beyond the device. */
const PROBE_MS = 1000;
/** One probe at a time gets this timeout, in case the network is only slow. The others are aborted after `PROBE_MS`. */
const SLOWEST_MS = 15_000;

export const sleepMs = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds));

function probeUntilAnswered(): Promise<void> {
  return new Promise((resolve) => {
    let patient: AbortController | undefined;
    const timer = setInterval(probe, PROBE_MS);
    probe();

    function probe(): void {
      const request = new AbortController();
      patient ??= request;
      setTimeout(() => request.abort(), request === patient ? SLOWEST_MS : PROBE_MS);
      fetch(import.meta.url, { method: 'HEAD', cache: 'no-store', signal: request.signal }).then(
        () => {
          clearInterval(timer);
          patient?.abort();
          resolve();
        },
        () => {
          if (request === patient) patient = undefined;
        },
      );
    }
  });
}

let probing: Promise<void> | undefined;

/** Resolves once the server has answered a request. Callers who wait at the same time share the requests. */
export function untilReachable(): Promise<void> {
  return (probing ??= probeUntilAnswered().finally(() => (probing = undefined)));
}
