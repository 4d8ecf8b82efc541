/**
 * Retention: deletes abandoned games, finished games, and unused classes and rooms. Their stored names are deleted too.
 * An instructor may choose how long the games of a class are kept.
 */
import type { LegacyGrades } from '../class/model/marks.ts';
import { classStream, roomStream, sessionStream } from './base/stream-names.ts';
import { hasUnstoredGrades, KEEP_DAYS } from '../class/state/games.ts';
import type { ClassEvent, ClassState } from '../class/model/class.ts';
import type { Scope } from '../class/model/evidence.ts';
import { scopesOf } from '../class/shelves.ts';
import type { RoomEvent } from '../engine/room/events.ts';
import { inSteps } from './base/time-slicing.ts';
import { readClass, type ReadingDeps } from './class/snapshots.ts';
import { DAY_MS, daysForSchedule, lastDateOf, retentionOf, type DayLimits } from './class/retention-policy.ts';

import type { Append } from './base/store.ts';
import { removeClass } from './class/class-removal.ts';

export interface RetentionOptions extends ReadingDeps {
  readonly limits: DayLimits;
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly isOver: (session: string) => Promise<boolean>;
  /** The streams now in memory. They may be written to at any moment. */
  readonly inUse: () => ReadonlySet<string>;
  /** Tells a class in memory which of its games are deleted. Resolves to false if the class is not in memory. */
  readonly expire: (code: string, sessions: readonly string[]) => Promise<boolean>;
  /** Deletes a class with everything in it, even if it is in use. */
  readonly endTrial: (code: string) => Promise<void>;
  /** Computes the grades that an earlier release showed for a class, from its games. */
  readonly legacyGrades: (state: ClassState) => Promise<LegacyGrades>;
}

/** All classes are in memory at once here, so this type omits lessons, answers and results. */
interface ClassSummary extends Pick<ClassState, 'code' | 'keepDays' | 'rooms' | 'played'> {
  /** Its start date or last deadline. */
  readonly lastDate: number;
  /** It is a trial whose day is over. */
  readonly isOverdue: boolean;
  /** Lines of its log. */
  readonly length: number;
  /** Its grades still depend on its games. */
  readonly isLegacy: boolean;
  /** The meetings and homework that may have a shelf to delete. */
  readonly scopes: readonly Scope[];
}

/** Returns the deleted streams' names. A class is told before its games are deleted, and is deleted last. */
export async function deleteExpired(options: RetentionOptions): Promise<readonly string[]> {
  const { store, limits, now, inUse } = options;
  const streams = new Set(await store.idleSince(Number.MAX_SAFE_INTEGER));
  const { classes, complete } = await classesIn(options, streams);
  const owners = ownersOf(classes);
  const shortest = Math.min(limits.unfinishedDays, limits.finishedDays, limits.classDays, ...KEEP_DAYS);
  const used = inUse();
  const idle = (await store.idleSince(now - shortest * DAY_MS)).filter((stream) => !used.has(stream));

  // A stream that may belong to an unreadable class is kept for the longest period an instructor can choose.
  const inNoClass = complete ? null : await outsideClasses(options, streams);
  const ownerOf = (stream: string) =>
    owners.get(stream) ?? (inNoClass?.has(stream) === false ? { keepDays: limits.longestDays, lastDate: 0 } : null);

  const due: string[] = [];
  for (const stream of idle) {
    const at = await store.lastAt(stream);
    if (at !== null && (await isDue(stream, now - at, ownerOf(stream), options))) due.push(stream);
  }
  const gone = new Set(due.filter((stream) => stream.startsWith('session/')));
  for (const summary of classes) await logDeletedGames(summary, gone, options);

  const deleted: string[] = [];
  for (const stream of [...gone, ...due.filter((one) => !gone.has(one))]) {
    const [kind = '', name = ''] = stream.split('/');
    const games = kind === 'class' ? (owners.get(stream)?.played ?? []) : [];
    const stays = games.map(({ session }) => sessionStream(session)).some((one) => streams.has(one) && !gone.has(one));
    if (stays || inUse().has(stream)) continue;
    await (kind === 'class' ? removeClass(store, name, owners.get(stream)?.scopes ?? []) : store.remove(stream));
    deleted.push(stream);
  }
  for (const { code } of classes.filter(({ isOverdue }) => isOverdue)) await options.endTrial(code);
  return deleted;
}

async function isDue(
  stream: string,
  age: number,
  owner: Pick<ClassSummary, 'keepDays' | 'lastDate'> | null,
  { limits, now, isOver }: RetentionOptions,
): Promise<boolean> {
  const { over, unfinished, whole } = retentionOf(owner, limits);
  const [kind = '', name = ''] = stream.split('/');
  // The server's own keys are never deleted: all links that it issued would become invalid.
  if (kind === 'key') return false;
  // A picture is deleted with the last class that references it.
  if (kind === 'picture') return false;
  if (kind !== 'session')
    return age > Math.max(whole, daysForSchedule(owner?.lastDate ?? 0, now - age, limits)) * DAY_MS;
  if (age > over * DAY_MS) return true;
  // An unreadable game is kept as long as a finished one, because somebody may want to inspect it.
  return age > unfinished * DAY_MS && !(await isOver(name).catch(() => true));
}

/** The readable classes, and whether all classes were readable. */
async function classesIn(
  options: RetentionOptions,
  streams: ReadonlySet<string>,
): Promise<{ readonly classes: readonly ClassSummary[]; readonly complete: boolean }> {
  const classes: ClassSummary[] = [];
  let complete = true;
  for (const stream of streams) {
    if (!stream.startsWith('class/')) continue;
    try {
      const stored = await readClass(options, stream.slice('class/'.length));
      if (stored === null) continue;
      const { state, length } = stored;
      const { code, keepDays, played } = state;
      const rooms = [...state.rooms, ...state.attempts.keys(), ...state.expired.values()];
      classes.push({
        code,
        keepDays,
        rooms,
        played,
        length,
        lastDate: lastDateOf(state),
        isOverdue: (state.trialEnds ?? Infinity) <= options.now,
        isLegacy: hasUnstoredGrades(state),
        scopes: scopesOf(state),
      });
    } catch {
      complete = false;
    }
  }
  return { classes, complete };
}

/** The streams of rooms whose own logs say that they belong to no class, and of their games. */
async function outsideClasses(
  { store, clock }: RetentionOptions,
  streams: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const outside = new Set<string>();
  for (const stream of streams) {
    if (!stream.startsWith('room/')) continue;
    const lines = (await store.read(stream).catch(() => [])).flatMap((chunk) => chunk.lines);
    const own: string[] = [];
    let isFree = lines.length > 0;
    await inSteps(lines, clock, (line) => {
      const event = JSON.parse(line) as RoomEvent;
      if (event.type === 'opened') isFree = (event.class ?? null) === null;
      if (event.type === 'begun') own.push(sessionStream(event.session));
    });
    if (isFree) for (const one of [stream, ...own]) outside.add(one);
  }
  return outside;
}

function ownersOf(classes: readonly ClassSummary[]): ReadonlyMap<string, ClassSummary> {
  const owners = new Map<string, ClassSummary>();
  for (const summary of classes) {
    owners.set(classStream(summary.code), summary);
    for (const room of summary.rooms) owners.set(roomStream(room), summary);
    for (const { room, session } of summary.played) {
      owners.set(roomStream(room), summary);
      owners.set(sessionStream(session), summary);
    }
  }
  return owners;
}

/** Records the deleted games in the class's log, after any grades that depend on them. This does not reset the class's age. */
async function logDeletedGames(
  { code, played, length, isLegacy }: ClassSummary,
  gone: ReadonlySet<string>,
  options: RetentionOptions,
): Promise<void> {
  const { store, expire, legacyGrades } = options;
  const sessions: string[] = [];
  for (const { session, gone: isLogged } of played) {
    // Also records games that were deleted earlier without a log entry.
    const stream = sessionStream(session);
    if (!isLogged && (gone.has(stream) || (await store.lastAt(stream)) === null)) sessions.push(session);
  }
  if (sessions.length === 0 || (await expire(code, sessions))) return;
  const events = sessions.map((session): ClassEvent => ({ type: 'erased', session, due: true }));
  const legacy = isLegacy ? await readClass(options, code) : null;
  if (legacy !== null) events.unshift({ type: 'legacy-graded', grades: await legacyGrades(legacy.state) });
  const lines = events.map((event) => JSON.stringify(event));
  const append: Append = { stream: classStream(code), after: length, lines, commands: [], quiet: true };
  await store.commit([append]);
}
