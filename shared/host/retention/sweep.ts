/**
 * Deletes what has expired. It looks only at the streams that the store says are due, and gives each its next date or none,
 * so a sweep costs nothing for what is kept (ADR 65).
 */
import { isClassLog, serverStream } from '../base/stream-names.ts';
import { reviewClass } from './classes.ts';
import { setAllDue, type Sweep } from './review.ts';
import { reviewRoomsAndGames } from './rooms.ts';

/** Returns the streams of the classes, and of the rooms and games, that it has deleted. */
export async function deleteExpired(sweep: Sweep): Promise<readonly string[]> {
  const { store, now } = sweep;
  await adoptLimits(sweep);
  const due = await store.dueBy(now);
  const deleted: string[] = [];
  let areAllReadable = true;
  // A game doesn't name its class. So the classes go first, and take their games off the list.
  for (const stream of due.filter(isClassLog)) {
    const gone = await reviewClass(sweep, stream);
    if (gone === null) areAllReadable = false;
    else deleted.push(...gone);
  }
  // What has become due since may belong to a class that hasn't had its turn.
  const earlier = new Set(due.filter((stream) => !isClassLog(stream)));
  const rest = earlier.size === 0 ? [] : (await store.dueBy(now)).filter((stream) => earlier.has(stream));
  return [...deleted, ...(await reviewRoomsAndGames(sweep, rest, areAllReadable))];
}

/** The dates depend on the limits, so everything is due again after those have changed. */
async function adoptLimits({ store, limits }: Sweep): Promise<void> {
  const { unfinishedDays, finishedDays, longestDays, classDays, scheduledDays } = limits;
  const current = [unfinishedDays, finishedDays, longestDays, classDays, scheduledDays].join();
  const stream = serverStream('retention');
  if ((await store.names(stream)).get('limits') === current) return;
  await setAllDue(store, await store.idleSince(Number.MAX_SAFE_INTEGER), 0);
  await store.setName(stream, 'limits', current);
}
