/** The mistakes in a stored session: those of the log's player, or of one seat of a whole record. */
import { perspectiveOf, type PlayerLog } from '../../../../shared/replay/perspective.ts';
import { mistakesIn } from '../../../../shared/paxos/replay/retry.ts';
import { seatsOf } from '../../../../shared/game/seats.ts';
import type { StoredBody } from '../../../library/stored-session.ts';
import { openBody } from '../../../replay/open-session.ts';
import type { Task } from './retry-session.svelte.ts';

export function tasksOf(session: string, log: PlayerLog): readonly Task[] {
  return mistakesIn(log).map((mistake) => ({ session, log, mistake }));
}

/** Null where the session cannot be read, or names no seat. */
export function tasksIn(id: string, body: StoredBody, as: string): readonly Task[] | null {
  if (body.kind === 'own') return tasksOf(id, body.log);
  const opened = openBody(body);
  if (!opened.ok || opened.session.kind !== 'record') return null;
  const { index } = opened.session;
  const seat = seatsOf(index.header.armies).find((one) => one === as);
  return seat === undefined ? null : tasksOf(`${id}.${seat}`, perspectiveOf(index, seat));
}
