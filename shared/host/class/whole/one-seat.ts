/** Brings a class's connections and seats into line after browsers were signed out, or who is who has changed. */
import { isHomeworkPseudonym } from '#shared/class/base/people.ts';
import {
  recordOf,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import { studentOf } from '#shared/class/people/sign-in/browsers.ts';
import { isStudent } from '#shared/class/people/students.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { WholeLog } from './log.ts';
import { dismissFromRooms } from './room-access.ts';

export interface SeatParts {
  readonly log: WholeLog;
  readonly personalData: PersonalData;
  readonly presence: ClassPresence;
  readonly rooms: ClassDeps['rooms'];
}

/** A student takes part under one pseudonym. Any other that a merge or an earlier release has left in the meeting goes home. */
export async function keepOneSeat(log: WholeLog, record: StudentRecord): Promise<void> {
  const { decided } = log;
  const own = studentOf(decided, record);
  const students = record.pseudonyms.filter((who) => who !== own && decided.present.has(who));
  if (students.length > 0) await log.record({ type: 'went-home', students });
}

/** A student who has left can be back, in another browser, before the next views are sent. So their old ones go at once. */
export function followLeavers({ log, personalData, presence, rooms }: SeatParts, before: ClassState): void {
  const { state } = log;
  if (state.present === before.present && state.absent === before.absent) return;
  presence.dismiss('removed', ({ who }) => isStudent(before, who) && !isStudent(state, who));
  const leavers = [...state.left.keys()].filter((who) => !before.left.has(who));
  if (leavers.length === 0) return;
  personalData.signOutLeavers(leavers);
  // A meeting's rooms remove them by themselves, but their attempts at homework stay.
  const people = leavers.flatMap((who) => personalData.recordOf(who)?.pseudonyms.filter(isHomeworkPseudonym) ?? []);
  dismissFromRooms(rooms, state, new Set(people), 'removed');
}

export async function followSignIns(parts: SeatParts, before: Register, after: Register): Promise<void> {
  if (before.stored === after.stored) return;
  const changed = [...before.stored.values()].filter((part) => isReassigned(part, after.stored.get(part.id)));
  const pseudonyms = new Set(
    changed.flatMap(({ id }) => [before, after].flatMap((one) => recordOf(one, id)?.pseudonyms ?? [])),
  );
  if (pseudonyms.size === 0) return;
  const { log, personalData, presence, rooms } = parts;
  presence.dismiss('elsewhere', ({ who, token }) => pseudonyms.has(who) && personalData.signedInWith(token) === null);
  presence.dismiss(
    'moved',
    ({ who, token }) => pseudonyms.has(who) && personalData.signedInWith(token)?.student !== who,
  );
  dismissFromRooms(rooms, log.decided, pseudonyms, 'moved');
  for (const record of new Set([...pseudonyms].flatMap((who) => personalData.recordOf(who) ?? [])))
    await keepOneSeat(log, record);
}

/** Whether a browser or a pseudonym of this stored record is no longer the same student's. */
function isReassigned(before: StoredRecord, after: StoredRecord | undefined): boolean {
  if (after === undefined || after === before) return false;
  const hasLostBrowser = before.browsers?.some(({ token }) => !after.browsers?.some((one) => one.token === token));
  const hasLostWork = before.pseudonyms.some((who) => !after.pseudonyms.includes(who));
  return after.into !== before.into || hasLostBrowser === true || hasLostWork;
}
