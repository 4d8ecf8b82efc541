/** Deletes what a class has stored: all of it, or what its log no longer refers to. */
import { isRestarted } from '#shared/class/homework/assignments.ts';
import { peopleIn } from '#shared/class/homework/attempts.ts';
import type { ClassEvent, ClassState } from '#shared/class/whole/types.ts';
import type { Scope } from '#shared/class/base/activities.ts';
import type { Store } from '../../base/store.ts';
import { classStream, reasonsStream, roomStream, rosterStream, sessionStream } from '../../base/stream-names.ts';
import { inSteps } from '../../base/time-slicing.ts';
import { removeCaches, type ReadingDeps } from './snapshots.ts';
import type { Attempts } from '../homework/attempts.ts';
import type { PersonalData } from '../people/personal-data.ts';
import { removeCourse } from '../lms/connected-course.ts';
import { releasePictures } from '../material/pictures.ts';
import { removeAccountTies } from '../people/team-accounts.ts';

/** Removes a class's data, except for its rooms and games. `scopes`: those whose shelves must be removed too. */
export async function removeClass(store: Store, code: string, scopes: readonly Scope[]): Promise<void> {
  // The pictures, account links, caches and reasons are removed first, because they can only be found through the class's log.
  await releasePictures(store, code);
  await removeAccountTies(store, code, () => false);
  await removeCourse(store, code);
  await removeCaches(store, code, scopes);
  await store.remove(reasonsStream(code));
  await store.remove(classStream(code));
  await store.remove(rosterStream(code));
}

/** The games and rooms of a class. Only its log knows them all, because the state forgets closed rooms. */
export async function streamsUsedBy({ store, clock }: ReadingDeps, code: string): Promise<readonly string[]> {
  const linesOf = async (stream: string) => (await store.read(stream)).flatMap(({ lines }) => lines);
  const streams: string[] = [];
  const rooms: string[] = [];
  await inSteps(await linesOf(classStream(code)), clock, (line) => {
    const event = JSON.parse(line) as ClassEvent;
    if (event.type === 'played') streams.push(sessionStream(event.session));
    if (event.type === 'roomed' || event.type === 'attempted') rooms.push(roomStream(event.room));
  });
  for (const room of rooms) {
    // The code of a deleted room may be somebody else's by now. An unreadable room is of no use to anybody, and may have names.
    const [opened] = await linesOf(room).catch(() => []);
    if (opened === undefined || (JSON.parse(opened) as { readonly class?: string }).class === code) streams.push(room);
  }
  return streams;
}

interface ClassParts {
  readonly state: ClassState;
  readonly decided: ClassState;
  readonly personalData: PersonalData;
  readonly attempts: Attempts;
}

/** Deletes the names and attempts of deleted students, restarted attempts, and the names of people whose homework is all gone. */
export async function forgetGone(
  { state, decided, personalData, attempts }: ClassParts,
  before: ClassState,
): Promise<void> {
  const isErased =
    state.games !== before.games && [...before.attempts.keys()].some((room) => !state.attempts.has(room));
  if (state.deleted === before.deleted && state.assignments === before.assignments && !isErased) return;
  const deleted = [...state.deleted].filter((who) => !before.deleted.has(who));
  const people = peopleIn(decided);
  const idle = [...peopleIn(before)].filter((person) => !people.has(person));
  for (const person of idle) attempts.forget(person);
  const gone = [...before.attempts.values()].filter(
    ({ assignment, person }) => state.deleted.has(person) || isRestarted(state, assignment, person),
  );
  await Promise.all([
    personalData.forget([...new Set([...deleted, ...idle])]),
    ...gone.map((attempt) => attempts.delete(attempt)),
  ]);
}
