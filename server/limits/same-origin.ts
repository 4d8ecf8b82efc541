import type { IncomingMessage } from 'node:http';

/** Non-browser clients send no origin. A browser always does, and it must match this host or one of `origins`. */
export function isSameOrigin({ headers }: Pick<IncomingMessage, 'headers'>, origins: readonly string[]): boolean {
  const { origin, host } = headers;
  if (origin === undefined || origins.includes(origin)) return true;
  try {
    return new URL(origin).host === host;
  } catch {
    return false;
  }
}
