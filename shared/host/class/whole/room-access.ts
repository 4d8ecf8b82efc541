/** What a student's token opens in the rooms of their class. A room knows a student by a key in the log, which is no way in by itself. */
import { teacherByToken } from '#shared/class/people/students.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import type { RoomAccess } from '../../room/room-view.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { TeamAccess } from '../meetings/team-access.ts';
import type { PersonalData } from '../people/personal-data.ts';

interface AccessedClass {
  readonly state: ClassState;
  readonly personalData: PersonalData;
  readonly access: TeamAccess;
}

const NO_MEMBER = 'no member';

export function passFor(classroom: AccessedClass, room: string, tokenHash: string): RoomAccess {
  if (teacherByToken(classroom.state, tokenHash)) return classroom.access.passFor(room, tokenHash);
  const key = keyFor(classroom, room, tokenHash);
  return { key, isSignedIn: () => keyFor(classroom, room, tokenHash) === key };
}

function keyFor({ state, personalData }: AccessedClass, room: string, tokenHash: string): string {
  const { record, student } = personalData.signedInWith(tokenHash) ?? {};
  const attempt = state.attempts.get(room);
  if (attempt !== undefined) return record?.pseudonyms.includes(attempt.person) ? attempt.token : NO_MEMBER;
  return state.present.get(student ?? '')?.token ?? NO_MEMBER;
}

/** Every key by which a room has known the student with this token. */
export function roomKeysOf({ state, personalData }: AccessedClass, tokenHash: string): readonly string[] {
  const { present, absent, attempts } = state;
  const pseudonyms = personalData.signedInWith(tokenHash)?.record.pseudonyms ?? [];
  return [
    ...pseudonyms.flatMap((who) => present.get(who)?.token ?? absent.get(who) ?? []),
    ...[...attempts.values()].flatMap(({ person, token }) => (pseudonyms.includes(person) ? token : [])),
  ];
}

/** A room doesn't know which browser a connection is, so all of these students' go. After `moved`, those that are signed in come back. */
export function dismissFromRooms(
  rooms: ClassDeps['rooms'],
  { code, members }: ClassState,
  pseudonyms: ReadonlySet<string>,
  reason: 'moved' | 'removed',
): void {
  for (const room of rooms.ofClass(code))
    room.presence.dismiss(reason, ({ member }) => pseudonyms.has(members.get(room.code)?.get(member) ?? ''));
}
