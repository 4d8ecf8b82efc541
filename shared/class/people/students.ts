import type { Student } from '../base/people.ts';
import { OWNER, type Teacher } from './team.ts';
import { memo } from '../base/collections.ts';
import type { PeopleState } from './types.ts';

export function deletionRequests({ left }: PeopleState): ReadonlySet<Student> {
  return new Set([...left].filter(([, { asks }]) => asks).map(([student]) => student));
}

export function teacherByToken({ link, addedLinks = [], team = [] }: PeopleState, tokenHash: string): Teacher | null {
  if (tokenHash === link || addedLinks.includes(tokenHash)) return OWNER;
  return team.find((one) => !one.revoked && (one.link === tokenHash || one.addedLinks?.includes(tokenHash))) ?? null;
}

const BY_TOKEN = memo<ReadonlyMap<string, Student>>();

/** The student who arrived with this token. Their other devices are in the register. */
export function studentByToken(state: PeopleState, tokenHash: string): Student | null {
  const index = () => new Map([...everyStudent(state)].map(([student, token]) => [token, student]));
  return BY_TOKEN([state.students, state.absent], index).get(tokenHash) ?? null;
}

/** Every student of the class, present or absent, with the hash of their token. */
export function everyStudent({ students, absent }: PeopleState): ReadonlyMap<Student, string> {
  return new Map([...absent, ...[...students].map(([student, { token }]) => [student, token] as const)]);
}

export function isStudent({ students, absent }: PeopleState, who: string): boolean {
  return students.has(who) || absent.has(who);
}

export function withAbsent(state: PeopleState, who: readonly Student[]): Pick<PeopleState, 'students' | 'absent'> {
  const gone = new Set(who);
  const students = new Map([...state.students].filter(([student]) => !gone.has(student)));
  return { students, absent: new Map([...everyStudent(state)].filter(([one]) => !students.has(one))) };
}
