/** The review of a class. Its games are never due by themselves: they go with the class, or when its own period for them ends. */
import type { ClassEvent, ClassState } from '../../class/whole/types.ts';
import { assignmentIn } from '../../class/homework/assignments.ts';
import { scopesOf } from '../../class/marks/shelves.ts';
import { dropMomentsOf } from '../../class/meetings/discussion/debrief-steps.ts';
import { hasUnstoredGrades } from '../../class/meetings/rooms/games.ts';
import { classStream, rosterStream, sessionStream } from '../base/stream-names.ts';
import { removeClass, streamsUsedBy } from '../class/whole/removal.ts';
import { classDays, gameDays, withSchedule } from '../class/whole/retention-policy.ts';
import { DAY_MS } from '../../class/base/calendar-day.ts';
import { readClass } from '../class/whole/snapshots.ts';
import { lastUse, setAllDue, type Sweep } from './review.ts';

/** Resolves to the deleted streams, or to null if the class can't be read. A class in memory stays due. */
export async function reviewClass(sweep: Sweep, stream: string): Promise<readonly string[] | null> {
  const { store, now } = sweep;
  const code = stream.slice(classStream('').length);
  const length = (await store.lengths([stream])).get(stream);
  const usedAt = await lastUse(sweep, stream);
  if (usedAt === null) {
    await store.setDue([stream], Infinity);
    return [];
  }
  const state = sweep.loaded(code) ?? (await readClass(sweep, code).catch(() => null))?.state;
  if (state === undefined) return reviewUnreadable(sweep, code, usedAt);
  if ((state.trialEnds ?? Infinity) <= now) {
    await sweep.endTrial(code);
    return [];
  }
  const endsAt = state.trialEnds ?? (await expiryOf(sweep, state, usedAt));
  if (endsAt < now && !sweep.inUse().has(stream)) return deleteClass(sweep, state);

  await claimGames(sweep, state);
  const { expired, nextAt } = await gameExpiries(sweep, state);
  if (expired.length > 0 && !(await logExpired(sweep, code, expired))) return [];
  for (const session of expired) await store.remove(sessionStream(session));
  if (sweep.loaded(code) === null) {
    await store.setDue([stream], Math.min(endsAt, nextAt));
    // That would hide an append that was made during the review.
    if ((await store.lengths([stream])).get(stream) !== length) await store.setDue([stream], 0);
  }
  return expired.map(sessionStream);
}

async function expiryOf({ store, limits }: Sweep, state: ClassState, usedAt: number): Promise<number> {
  const hasRecords = (await store.names(rosterStream(state.code))).size > 0;
  return usedAt + withSchedule(classDays(state, hasRecords, limits), state, usedAt, limits) * DAY_MS;
}

async function deleteClass(sweep: Sweep, state: ClassState): Promise<readonly string[]> {
  const { store } = sweep;
  const used = await streamsUsedBy(sweep, state.code).catch(() => null);
  // A log can be damaged before its snapshot. The rooms then expire by themselves, like those of an unreadable class.
  const streams = used ?? state.games.map(({ session }) => sessionStream(session));
  if (sweep.inUse().has(classStream(state.code))) return [];
  for (const stream of streams) await store.remove(stream);
  await removeClass(store, state.code, scopesOf(state));
  if (used === null) await releaseAll(sweep);
  return [...streams, classStream(state.code)];
}

/** An unreadable class stays due. It is deleted only once the operator's limits couldn't have kept it, whatever is in it. */
async function reviewUnreadable(sweep: Sweep, code: string, usedAt: number): Promise<readonly string[] | null> {
  const { store, limits, now } = sweep;
  if (now - usedAt <= Math.max(limits.classDays, limits.scheduledDays) * DAY_MS) return null;
  await removeClass(store, code, []);
  await releaseAll(sweep);
  return [classStream(code)];
}

/** Makes everything due again, so that the rooms and games which no class claims any more can expire. */
async function releaseAll({ store }: Sweep): Promise<void> {
  await setAllDue(store, await store.idleSince(Number.MAX_SAFE_INTEGER), 0);
}

async function claimGames({ store }: Sweep, { games }: ClassState): Promise<void> {
  const streams = games.flatMap(({ session, gone }) => (gone ? [] : sessionStream(session)));
  await setAllDue(store, streams, Infinity);
}

/** Only the server's own limit deletes such a game. Otherwise a student could wait for a bad try to go, and begin again. */
function isUnfinishedAttempt(state: ClassState, room: string): boolean {
  const attempt = state.attempts.get(room);
  return attempt?.result === null && assignmentIn(state, attempt.assignment) !== null;
}

/** The games to delete now, and when the next one may expire. */
async function gameExpiries(
  sweep: Sweep,
  state: ClassState,
): Promise<{ readonly expired: readonly string[]; readonly nextAt: number }> {
  const inUse = sweep.inUse();
  const expired: string[] = [];
  let nextAt = Infinity;
  for (const { session, at, room } of state.games.filter(({ gone }) => !gone)) {
    const period =
      (isUnfinishedAttempt(state, room) ? sweep.limits.longestDays : gameDays(state, sweep.limits)) * DAY_MS;
    const stream = sessionStream(session);
    // The first releases logged neither when a game began nor that it had expired, so such a game may be missing.
    const usedAt = at !== null && at + period >= sweep.now ? at : await lastUse(sweep, stream);
    if (usedAt === null || (usedAt + period < sweep.now && !inUse.has(stream))) expired.push(session);
    else nextAt = Math.min(nextAt, usedAt + period);
  }
  return { expired, nextAt };
}

/**
 * Records the games in the class's log, after any grades that depend on them. This does not count as use. False if another
 * server has written to the class meanwhile.
 */
async function logExpired(sweep: Sweep, code: string, sessions: readonly string[]): Promise<boolean> {
  if (await sweep.expire(code, sessions)) return true;
  const stored = await readClass(sweep, code);
  if (stored === null) return false;
  const events = sessions.map((session): ClassEvent => ({ type: 'erased', session, due: true }));
  events.push(...dropMomentsOf(stored.state, sessions));
  if (hasUnstoredGrades(stored.state))
    events.unshift({ type: 'legacy-graded', grades: await sweep.legacyGrades(stored.state) });
  const lines = events.map((event) => JSON.stringify(event));
  const append = { stream: classStream(code), after: stored.length, lines, commands: [], quiet: true };
  const [result] = await sweep.store.commit([append]);
  return result === 'kept';
}
