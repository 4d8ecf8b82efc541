import { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
import { openRecord, type FullSession, type ReplayProtocols } from '../../replay/viewer/open-session.ts';
import type { ClassModel } from './class-model.svelte.ts';
import { withRetry } from '../../platform/net/retry-when-busy.ts';

/** Fetches a finished game of the class, or one of its instances, ready to replay. Rejects if it can't be had. */
export async function openClassGame(
  protocols: ReplayProtocols,
  model: Pick<ClassModel, 'request'>,
  session: string,
): Promise<ReplayedGame<FullSession>> {
  const reply = await withRetry(() => model.request('session', { session, unjudged: true }));
  const opened = reply.ok ? await openRecord(protocols, reply.text) : null;
  if (!reply.ok || reply.ended === null || !opened?.ok) throw new Error(`failed to open game ${session}`);
  return new ReplayedGame(opened.session);
}
