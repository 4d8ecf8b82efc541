import type { Refused } from '#shared/wire/refusal.ts';
import type { Offline } from './response.ts';

export type Failure = Refused | Offline;

const TRIES = 5;
const PAUSE_S = 2;
const TEMPORARY: ReadonlySet<string> = new Set(['too-fast', 'too-many', 'store-down', 'moved']);

interface Patience<Reply> {
  readonly unfinished?: (reply: Reply) => boolean;
  /** A refusal that asks for a longer wait is returned, so that the page can say so. */
  readonly longestPauseS?: number;
}

/** Retries a few times after a temporary refusal, or while the result is unfinished. */
export async function withRetry<Reply extends { readonly ok: true } | Failure>(
  ask: () => Promise<Reply>,
  { unfinished = () => false, longestPauseS = Infinity }: Patience<Reply> = {},
): Promise<Reply> {
  for (let left = TRIES; ; left -= 1) {
    const reply = await ask();
    const seconds = pauseAfter(reply) ?? (unfinished(reply) ? PAUSE_S : null);
    if (seconds === null || seconds > longestPauseS || left === 1) return reply;
    await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  }
}

function pauseAfter(reply: { readonly ok: true } | Failure): number | null {
  if (reply.ok || !TEMPORARY.has(reply.code)) return null;
  return Number(reply.params['seconds'] ?? PAUSE_S);
}
