/** The mistakes in a stored session: those of the log's player, or of one seat of a whole record. */
import { mistakesIn, type PlayerLog } from '../../../../../shared/protocols/paxos/replay/retry.ts';
import { seatsOf } from '../../../../../shared/engine/game/seats.ts';
import type { StoredBody } from '../../../../replay/library/stored-session.ts';
import { openSession, type ReplayProtocols } from '../../../../replay/viewer/open-session.ts';
import { logOf } from '../../replayed-session.ts';
import type { Task } from './retry-session.svelte.ts';
import { fortBody, fortNames } from '../../../../replay/viewer/forts.ts';
import { instanceId } from '../../../../../shared/engine/judge/instances.ts';

export function tasksOf(session: string, log: PlayerLog): readonly Task[] {
  return mistakesIn(log).map((mistake) => ({ session, log, mistake }));
}

/**
 * Null where the session cannot be read, or names no seat. A night has the tasks of all its forts, and another protocol's
 * session has none.
 */
export async function tasksIn(
  protocols: ReplayProtocols,
  id: string,
  body: StoredBody,
  as: string,
): Promise<readonly Task[] | null> {
  const opened = await openSession(protocols, body);
  if (!opened.ok) return null;
  const { session } = opened;
  if (session.protocol.road !== undefined) {
    const forts = fortNames(session).map(async (_, i) => {
      const fort = fortBody(session, i + 1);
      return fort && tasksIn(protocols, instanceId(id, i + 1), fort, as);
    });
    return (await Promise.all(forts)).flatMap((tasks) => tasks ?? []);
  }
  if (session.protocol.outline.canRetry !== true) return [];
  if (session.kind === 'own') return tasksOf(id, session.log as PlayerLog);
  const seat = seatsOf(session.index.header.armies).find((one) => one === as);
  return seat === undefined ? null : tasksOf(`${id}.${seat}`, logOf(session, seat));
}
