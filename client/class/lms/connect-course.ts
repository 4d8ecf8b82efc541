import { refused } from '#shared/wire/refusal.ts';
import { recallOwnClass } from '../../accounts/instructor-credentials.ts';
import { askOnce } from '../../platform/net/ask-once.ts';
import type { Connection } from '../../platform/net/connection.svelte.ts';
import { openSocket } from '../../platform/net/open-socket.ts';
import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';

/** Connects the course of a launch to a class whose owner's link this browser has. */
export async function connectCourse(code: string, proof: string): Promise<Failure | null> {
  const credential = recallOwnClass(code);
  if (credential === null) return refused('bad-token');
  const connect = async ({ request }: Connection) => {
    const entered = await request('enterClass', { ...credential, attended: 0 });
    return entered.ok ? request('course', { command: { type: 'connect', proof } }) : entered;
  };
  const reply = await withRetry(() => askOnce(connect, openSocket(code, true)));
  return reply.ok ? null : reply;
}
