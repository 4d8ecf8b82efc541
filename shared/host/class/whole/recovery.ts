/**
 * What an operator can do for an instructor who has lost their link. It works on the store alone, so that no game is
 * resumed. A server that shares the store notices the new lines, and makes everybody enter again.
 */
import type { ClassEvent } from '#shared/class/whole/types.ts';
import { OWNER } from '#shared/class/people/team.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { recordsIn } from '#shared/class/people/records/records.ts';
import { registerFromRows } from '#shared/class/people/records/stored-records.ts';
import type { RoomEvent } from '#shared/engine/room/events.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import type { RoomState } from '#shared/engine/room/state.ts';
import { classStream, roomStream, rosterStream } from '../../base/stream-names.ts';
import { pseudonymsIn } from '../people/personal-data.ts';
import { readClass, type ReadingDeps } from './snapshots.ts';
import { accountTiesIn } from '../people/team-accounts.ts';
import { peopleIn } from '#shared/class/homework/attempts.ts';

export interface StoredClassSummary {
  readonly code: string;
  /** In milliseconds since 1970. */
  readonly lastUsed: number | null;
  /** Null if its log can't be read. */
  readonly details: {
    readonly name: string | null;
    readonly students: number;
    readonly colleagues: number;
    /** The labels of the owner's campus accounts. */
    readonly accounts: readonly string[];
  } | null;
}

export async function summariseClass(deps: ReadingDeps, code: string): Promise<StoredClassSummary | null> {
  const { store } = deps;
  const { state } = (await readClass(deps, code)) ?? {};
  if (state?.rehearsal !== null) return null;
  const names = await store.names(classStream(code));
  const roster = await store.names(rosterStream(code));
  const register = registerFromRows(roster, pseudonymsIn(state, peopleIn(state)), (who) => names.get(who) ?? null);
  const colleagues = state.team?.filter(({ revoked }) => !revoked).length ?? 0;
  const ties = (await accountTiesIn(store, code)).filter(({ link }) => teacherByToken(state, link) === OWNER);
  return {
    code,
    lastUsed: await store.lastAt(classStream(code)),
    details: {
      name: state.name ?? null,
      students: recordsIn(register).length,
      colleagues,
      accounts: [...new Set(ties.map(({ label }) => label))],
    },
  };
}

/** Every class but the rehearsals, the last used first. */
export async function listClasses(deps: ReadingDeps): Promise<readonly StoredClassSummary[]> {
  const prefix = classStream('');
  const classes: StoredClassSummary[] = [];
  for (const stream of await deps.store.idleSince(Number.MAX_SAFE_INTEGER)) {
    if (!stream.startsWith(prefix)) continue;
    const code = stream.slice(prefix.length);
    const summary = await summariseClass(deps, code).catch(() => ({ code, lastUsed: null, details: null }));
    if (summary !== null) classes.push(summary);
  }
  return classes.sort((a, b) => (b.lastUsed ?? 0) - (a.lastUsed ?? 0));
}

export async function readRoom(
  { store, protocols }: ReadingDeps,
  code: string,
): Promise<{ readonly state: RoomState; readonly length: number } | null> {
  const lines = (await store.read(roomStream(code))).flatMap((chunk) => chunk.lines);
  const state = lines.reduce((now, line) => evolveRoom(protocols, now, JSON.parse(line) as RoomEvent), NO_ROOM);
  return lines.length === 0 ? null : { state, length: lines.length };
}

/**
 * Makes `link`, the hash of a token, the owner's only way into the class and its rooms. False if there is no such class.
 * Each write is retried for as long as it conflicts with a running server's.
 */
export async function recoverClass(deps: ReadingDeps, code: string, link: string): Promise<boolean> {
  const events: readonly ClassEvent[] = [
    { type: 'relinked', link },
    { type: 'passphrase-set', passphrase: '' },
  ];
  const stream = classStream(code);
  const lines = events.map((event) => JSON.stringify(event));
  for (let kept; kept !== 'kept';) {
    const after = (await deps.store.lengths([stream])).get(stream);
    if (!after) return false;
    [kept] = await deps.store.commit([{ stream, after, lines, commands: [] }]);
  }
  const { rooms = [], attempts } = (await readClass(deps, code))?.state ?? {};
  for (const room of [...rooms, ...(attempts?.keys() ?? [])]) await rekeyHost(deps, room, code, link);
  return true;
}

async function rekeyHost(deps: ReadingDeps, room: string, code: string, token: string): Promise<void> {
  for (let kept; kept !== 'kept';) {
    // Nobody can enter an unreadable room, and the code of a deleted one may be somebody else's by now.
    const stored = await readRoom(deps, room).catch(() => null);
    if (stored?.state.class !== code || stored.state.host === null) return;
    const event: RoomEvent = { type: 'rekeyed', member: stored.state.host, token };
    [kept] = await deps.store.commit([
      { stream: roomStream(room), after: stored.length, lines: [JSON.stringify(event)], commands: [], quiet: true },
    ]);
  }
}
