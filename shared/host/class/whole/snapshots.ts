/**
 * Reads a class from its snapshot and the lines that follow it. The log remains the only truth. Snapshots and shelves are
 * caches, so whatever is missing, damaged or of another version is computed from the log again (ADR 33).
 */
import { peopleIn } from '#shared/class/homework/attempts.ts';
import type { Person } from '#shared/class/base/people.ts';
import { scopeKey } from '#shared/class/evidence/evidence.ts';
import type { Scope } from '#shared/class/base/activities.ts';
import type { ArchiveShelf } from '#shared/class/marks/shelves.ts';
import { evolveClass, NO_CLASS } from '#shared/class/whole/class.ts';
import type { ClassEvent, ClassState } from '#shared/class/whole/types.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import type { AssignmentView } from '#shared/wire/class-view.ts';
import type { Clock } from '../../base/clock.ts';
import { chunksSize, type Store, type StoredChunk } from '../../base/store.ts';
import { classStream, digestsStream, shelfStream, snapshotStream } from '../../base/stream-names.ts';
import { inSteps } from '../../base/time-slicing.ts';
import { assignmentViews } from '../homework/assignment-views.ts';
import { readCache, writeCache } from '../base/caches.ts';
import { readPast, readPastCache } from '../base/past.ts';

/** Raise this whenever the same log would give another state, other shelves or other digests. A golden test says when. */
export const SNAPSHOT_VERSION = 10;
export const CACHE_VERSION = `${SNAPSHOT_VERSION} ${Object.keys(NO_CLASS).join(' ')}`;

export interface ReadingDeps {
  readonly protocols: Outlined;
  readonly store: Store;
  readonly clock: Pick<Clock, 'soon'>;
}

export interface Snapshot {
  readonly state: ClassState;
  /** How many lines of the log the snapshot covers, and their size in characters. */
  readonly length: number;
  readonly size: number;
  /** The last of those lines. A log that was cut short by a repair no longer has it. */
  readonly last: string;
  /** The ids of recent commands, which a client may send again. */
  readonly commands: readonly string[];
}

/** What opening a class needs to know about all its homework. It is stored with the snapshot, so that none has to be parsed. */
interface Digest {
  readonly homework: readonly AssignmentView[];
  readonly people: ReadonlySet<Person>;
}

export interface StoredLog extends Snapshot {
  /** The part of the log that the stored snapshot covers, and the snapshot's own size in characters (`bulk`). */
  readonly covered: { readonly length: number; readonly size: number; readonly bulk: number };
}

export const NO_LOG: StoredLog = {
  state: NO_CLASS,
  length: 0,
  size: 0,
  last: '',
  commands: [],
  covered: { length: 0, size: 0, bulk: 0 },
};

export async function foldClassLog(
  { protocols, clock }: Omit<ReadingDeps, 'store'>,
  lines: readonly string[],
  state = NO_CLASS,
): Promise<ClassState> {
  let now = state;
  await inSteps(lines, clock, (line) => {
    now = evolveClass(protocols, now, JSON.parse(line) as ClassEvent);
  });
  return now;
}

export async function readClass(deps: ReadingDeps, code: string): Promise<StoredLog | null> {
  const { protocols, store } = deps;
  const cached = await readCache<Snapshot & Digest>(store, snapshotStream(code), CACHE_VERSION);
  if (cached !== null) {
    const { value: snapshot, bulk } = cached;
    const { state, length, size, last, homework, people } = snapshot;
    // Seed these functions' caches from the snapshot. The results stay valid until the homework changes.
    assignmentViews(protocols, state, homework);
    peopleIn(state, people);
    const chunks = await store.read(classStream(code), length - 1);
    const [seam, ...lines] = chunks.flatMap((one) => one.lines.slice(Math.max(0, length - 1 - one.after)));
    const commands = chunks.flatMap((one) => (one.after + one.lines.length > length ? one.commands : []));
    const from = { ...snapshot, covered: { length, size, bulk } };
    if (seam === last) return continued(deps, from, { after: length, lines, commands });
  }
  return replayClass(deps, code);
}

/** Ignores the class's snapshot, so all work is in the state. */
export async function replayClass(deps: ReadingDeps, code: string): Promise<StoredLog | null> {
  const chunks = await deps.store.read(classStream(code));
  if (chunks.length === 0) return null;
  const lines = chunks.flatMap((one) => one.lines);
  const commands = chunks.flatMap((one) => one.commands);
  const { past } = JSON.parse(lines[0] ?? '') as Pick<ClassState, 'past'>;
  return continued(deps, await emptyLogAfter(deps, past), { after: 0, lines, commands });
}

/** How many states of pasts stay in memory. Visitors who come in the same hour and language share one. */
const PASTS_KEPT = 4;
const PAST_STATES = new WeakMap<Store, Map<string, ClassState>>();

/** A class's log before its first line. Its state is the one that its past ends with, in which no work is shelved. */
export async function emptyLogAfter(deps: ReadingDeps, past: ClassState['past']): Promise<StoredLog> {
  if (past === undefined) return NO_LOG;
  const { store } = deps;
  const known = PAST_STATES.get(store) ?? new Map<string, ClassState>();
  const key = JSON.stringify(past);
  const state =
    known.get(key) ??
    (await readPastCache<ClassState>(store, past, 'state', CACHE_VERSION)) ??
    (await foldClassLog(deps, await readPast(store, past, 'log')));
  PAST_STATES.set(store, new Map([...known.set(key, state)].slice(-PASTS_KEPT)));
  return { ...NO_LOG, state };
}

async function continued(deps: ReadingDeps, from: StoredLog, tail: StoredChunk): Promise<StoredLog> {
  return {
    state: await foldClassLog(deps, tail.lines, from.state),
    length: from.length + tail.lines.length,
    size: from.size + chunksSize([tail]),
    last: tail.lines.at(-1) ?? from.last,
    commands: from.commands.concat(tail.commands),
    covered: from.covered,
  };
}

/** Resolves to the snapshot's size in characters. */
export function writeSnapshot(protocols: Outlined, store: Store, code: string, snapshot: Snapshot): Promise<number> {
  const digest: Digest = { homework: assignmentViews(protocols, snapshot.state), people: peopleIn(snapshot.state) };
  return writeCache(store, snapshotStream(code), CACHE_VERSION, { ...snapshot, ...digest });
}

/** `length`: the lines that the log had when the shelf was written. */
export type StoredShelf = ArchiveShelf & { readonly length: number };

export async function readShelf(store: Store, code: string, scope: Scope): Promise<StoredShelf | null> {
  return (await readCache<StoredShelf>(store, shelfStream(code, scopeKey(scope)), CACHE_VERSION))?.value ?? null;
}

export async function writeShelf(store: Store, code: string, scope: Scope, shelf: StoredShelf): Promise<void> {
  await writeCache(store, shelfStream(code, scopeKey(scope)), CACHE_VERSION, shelf);
}

export async function removeCaches(store: Store, code: string, scopes: readonly Scope[]): Promise<void> {
  await store.remove(snapshotStream(code));
  for (const scope of scopes) {
    await store.remove(shelfStream(code, scopeKey(scope)));
    if ('meeting' in scope) await store.remove(digestsStream(code, scope.meeting));
  }
}
