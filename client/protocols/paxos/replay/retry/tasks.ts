/** The mistakes in stored games that a player can retry, and which of them this browser has solved. */
import { seatsOf } from '#shared/engine/game/seats.ts';
import { instanceId } from '#shared/engine/judge/instances.ts';
import {
  continuesMistake,
  mistakesIn,
  type PlayerMistake,
  type PlayerLog,
} from '#shared/protocols/paxos/replay/retry.ts';
import { recall, remember } from '#client/platform/browser/storage.ts';
import { library } from '#client/replay/library/library.ts';
import { ownLogsIn } from '#client/replay/library/store-session.ts';
import { playerNamesOf } from '#client/replay/library/stored-names.ts';
import type { StoredBody } from '#client/replay/library/stored-session.ts';
import { dashboardCredential } from '#client/replay/library/way-back.ts';
import { fortBody, fortNames } from '#client/replay/viewer/forts.ts';
import { openSession, type ReplayProtocols } from '#client/replay/viewer/open-session.ts';
import type { Names } from '#client/ui/words/named-cast.ts';
import { paxosLogOf } from '../../replayed-session.ts';

export interface RetryTask {
  /** The id under which results are stored. */
  readonly session: string;
  readonly log: PlayerLog;
  readonly names: Names;
  readonly mistake: PlayerMistake;
  /** The log positions of this mistake, and of those that only follow from it. A result for any of them counts. */
  readonly counts: readonly number[];
}

/** The mistakes in every game that this browser has played, newest first. */
export async function ownRetryTasks(protocols: ReplayProtocols): Promise<readonly RetryTask[]> {
  const tasks: RetryTask[] = [];
  for (const { id, about } of ownLogsIn(await library.list()))
    if (about?.rules.length !== 0) tasks.push(...((await tasksIn(protocols, id, '')) ?? []));
  return tasks;
}

/** `as` is the seat to take in a whole record. Null if the game can't be read, or has no such seat. */
export async function tasksIn(
  protocols: ReplayProtocols,
  id: string,
  as: string,
): Promise<readonly RetryTask[] | null> {
  const kept = await library.find(id);
  if (kept === null) return null;
  // The teaching team's dashboard may be hiding names.
  const names = playerNamesOf(dashboardCredential(kept.card) === null ? kept.card : {});

  async function read(session: string, body: StoredBody): Promise<readonly RetryTask[] | null> {
    const opened = await openSession(protocols, body);
    if (!opened.ok) return null;
    const game = opened.session;
    if (game.protocol.road !== undefined) {
      const forts = fortNames(game).map(async (_, i) => {
        const fort = fortBody(game, i + 1);
        return fort && read(instanceId(session, i + 1), fort);
      });
      return (await Promise.all(forts)).flatMap((tasks) => tasks ?? []);
    }
    if (game.protocol.outline.canRetry !== true) return [];
    if (game.kind === 'own') return tasksOf(session, game.log as PlayerLog, names);
    const seat = seatsOf(game.index.header.armies).find((one) => one === as);
    return seat === undefined ? null : tasksOf(`${session}.${seat}`, paxosLogOf(game, seat), names);
  }
  return read(id, kept.body);
}

function tasksOf(session: string, log: PlayerLog, names: Names): readonly RetryTask[] {
  const tasks: (RetryTask & { readonly counts: number[] })[] = [];
  for (const mistake of mistakesIn(log)) {
    const last = tasks.at(-1);
    if (last !== undefined && continuesMistake(mistake, last.mistake)) last.counts.push(mistake.count);
    else tasks.push({ session, log, names, mistake, counts: [mistake.count] });
  }
  return tasks;
}

export function isSolved({ session, counts }: RetryTask): boolean {
  return solvedIn(session).some((count) => counts.includes(count));
}

export function noteSolved({ session, counts }: RetryTask): void {
  remember(`retry/${session}`, JSON.stringify([...new Set([...solvedIn(session), ...counts])]));
}

function solvedIn(session: string): readonly number[] {
  try {
    const kept: unknown = JSON.parse(recall(`retry/${session}`) ?? '[]');
    return Array.isArray(kept) ? kept.filter((count): count is number => typeof count === 'number') : [];
  } catch {
    return [];
  }
}
