/** Brings a class's connections and seats into line with an edit that has signed browsers out, or changed who is who. */
import {
  recordOf,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import { studentOf } from '#shared/class/people/sign-in/browsers.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { WholeLog } from './log.ts';

interface ClassParts {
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

export async function followSignIns(parts: ClassParts, before: Register, after: Register): Promise<void> {
  if (before.stored === after.stored) return;
  const changed = [...before.stored.values()].filter((part) => isReassigned(part, after.stored.get(part.id)));
  const pseudonyms = new Set(
    changed.flatMap(({ id }) => [before, after].flatMap((one) => recordOf(one, id)?.pseudonyms ?? [])),
  );
  if (pseudonyms.size === 0) return;
  const { log, personalData, presence } = parts;
  presence.dismiss('elsewhere', ({ who, token }) => pseudonyms.has(who) && personalData.signedInWith(token) === null);
  presence.dismiss(
    'moved',
    ({ who, token }) => pseudonyms.has(who) && personalData.signedInWith(token)?.student !== who,
  );
  reopenRooms(parts, pseudonyms);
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

/** A room doesn't know which browser a connection is. So all of a student's enter again, which one that is signed out can't. */
function reopenRooms({ log, rooms }: ClassParts, pseudonyms: ReadonlySet<string>): void {
  for (const room of rooms.ofClass(log.code)) {
    const members = log.decided.members.get(room.code);
    room.presence.dismiss('moved', ({ member }) => pseudonyms.has(members?.get(member) ?? ''));
  }
}
