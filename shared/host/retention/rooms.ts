/** The review of the rooms and games that no class has claimed. A room's names are deleted with it. */
import type { RoomEvent } from '../../engine/room/events.ts';
import { classStream, sessionStream } from '../base/stream-names.ts';
import { inSteps } from '../base/time-slicing.ts';
import { DAY_MS } from '../../class/base/calendar-day.ts';
import { lastUse, type Sweep } from './review.ts';

/** Resolves to the deleted streams. While a class can't be read, only what provably isn't in a class is deleted. */
export async function reviewRoomsAndGames(
  sweep: Sweep,
  due: readonly string[],
  areClassesReadable: boolean,
): Promise<readonly string[]> {
  const { store, now, inUse } = sweep;
  const expired: string[] = [];
  const used = inUse();
  for (const stream of due.filter((one) => !used.has(one))) {
    const endsAt = await expiryOf(sweep, stream);
    if (endsAt < now) expired.push(stream);
    else await store.setDue([stream], endsAt);
  }
  const free = areClassesReadable || expired.length === 0 ? null : await outsideClasses(sweep);
  const deleted: string[] = [];
  for (const stream of expired) {
    if (free?.has(stream) === false || inUse().has(stream)) continue;
    await store.remove(stream);
    deleted.push(stream);
  }
  return deleted;
}

/** The earliest time at which the stream may be deleted. */
async function expiryOf(sweep: Sweep, stream: string): Promise<number> {
  const { store, limits, now } = sweep;
  const [kind, name = ''] = stream.split('/');
  if (kind === 'spent') return ((await store.lastAt(stream)) ?? Infinity) + DAY_MS;
  // The server's own keys are never deleted, and a picture goes with the last class that has it.
  const usedAt = kind === 'room' || kind === 'session' ? await lastUse(sweep, stream) : null;
  if (usedAt === null) return Infinity;
  const late = usedAt + limits.finishedDays * DAY_MS;
  if (kind === 'room') {
    const owner = late < now ? (await readRoom(sweep, stream))?.owner : null;
    return owner && (await store.lastAt(classStream(owner))) !== null ? Infinity : late;
  }
  const early = Math.min(late, usedAt + limits.unfinishedDays * DAY_MS);
  // An unreadable game is kept as long as a finished one, because somebody may want to inspect it.
  return early < now && now <= late && (await sweep.isOver(name).catch(() => true)) ? late : early;
}

/** The streams of rooms whose own logs say that they belong to no class, and of their games. */
async function outsideClasses(sweep: Sweep): Promise<ReadonlySet<string>> {
  const outside = new Set<string>();
  for (const stream of await sweep.store.dueBy(Number.MAX_SAFE_INTEGER)) {
    const room = stream.startsWith('room/') ? await readRoom(sweep, stream) : null;
    if (room?.owner === null) for (const one of [stream, ...room.games]) outside.add(one);
  }
  return outside;
}

/** The code of a room's class, and the streams of its games. Null if its log can't be read. */
async function readRoom(
  { store, clock }: Sweep,
  stream: string,
): Promise<{ readonly owner: string | null; readonly games: readonly string[] } | null> {
  const lines = (await store.read(stream).catch(() => [])).flatMap((chunk) => chunk.lines);
  const games: string[] = [];
  let owner: string | null = null;
  await inSteps(lines, clock, (line) => {
    const event = JSON.parse(line) as RoomEvent;
    if (event.type === 'opened') owner = event.class ?? null;
    if (event.type === 'begun') games.push(sessionStream(event.session));
  });
  return lines.length === 0 ? null : { owner, games };
}
