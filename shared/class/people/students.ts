import type { Student } from '../base/people.ts';
import { OWNER, type Teacher } from './team.ts';
import { memo } from '../base/collections.ts';
import type { PeopleState } from './types.ts';

export function deletionRequests({ left }: PeopleState): ReadonlySet<Student> {
  return new Set([...left].filter(([, { asks }]) => asks).map(([student]) => student));
}

export function teacherByToken(
  { ownerTokenHash, addedLinks = [], team = [] }: PeopleState,
  tokenHash: string,
): Teacher | null {
  if (tokenHash === ownerTokenHash || addedLinks.includes(tokenHash)) return OWNER;
  return team.find((one) => !one.revoked && (one.link === tokenHash || one.addedLinks?.includes(tokenHash))) ?? null;
}

const BY_TOKEN = memo<ReadonlyMap<string, Student>>();

/** The student whom rooms know by this value. */
export function studentByToken(state: PeopleState, tokenHash: string): Student | null {
  const index = () => new Map([...everyStudent(state)].map(([student, token]) => [token, student]));
  return BY_TOKEN([state.present, state.absent], index).get(tokenHash) ?? null;
}

/** Every student of the class, present or absent, with what rooms know them by. */
function everyStudent({ present, absent }: PeopleState): ReadonlyMap<Student, string> {
  return new Map([...absent, ...[...present].map(([student, { token }]) => [student, token] as const)]);
}

export function isStudent({ present, absent }: PeopleState, who: string): boolean {
  return present.has(who) || absent.has(who);
}

export function withAbsent(state: PeopleState, who: readonly Student[]): Pick<PeopleState, 'present' | 'absent'> {
  const gone = new Set(who);
  const present = new Map([...state.present].filter(([student]) => !gone.has(student)));
  return { present, absent: new Map([...everyStudent(state)].filter(([one]) => !present.has(one))) };
}
