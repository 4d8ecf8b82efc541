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
  return replayOf(protocols, session, reply.ok && reply.ended !== null ? reply.text : null);
}

/** The same for a student, who may fetch another room's game only while a debrief shows it put right. */
export async function openGamePutRight(
  protocols: ReplayProtocols,
  model: Pick<ClassModel, 'request'>,
  session: string,
): Promise<ReplayedGame<FullSession>> {
  const reply = await withRetry(() => model.request('debrief', { putRight: true }));
  return replayOf(protocols, session, reply.ok && reply.session === session ? reply.text : null);
}

async function replayOf(
  protocols: ReplayProtocols,
  session: string,
  text: string | null,
): Promise<ReplayedGame<FullSession>> {
  const opened = text === null ? null : await openRecord(protocols, text);
  if (!opened?.ok) throw new Error(`failed to open game ${session}`);
  return new ReplayedGame(opened.session);
}
