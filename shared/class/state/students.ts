import type { Student } from '../model/people.ts';
import type { ClassState } from '../model/class.ts';
import { OWNER, type Teacher } from '../model/team.ts';

export function deletionRequests({ left }: ClassState): ReadonlySet<Student> {
  return new Set([...left].filter(([, { asks }]) => asks).map(([student]) => student));
}

export function teacherByToken({ link, addedLinks = [], team = [] }: ClassState, tokenHash: string): Teacher | null {
  if (tokenHash === link || addedLinks.includes(tokenHash)) return OWNER;
  return team.find((one) => !one.revoked && (one.link === tokenHash || one.addedLinks?.includes(tokenHash))) ?? null;
}

export function studentByToken({ students, absent }: ClassState, tokenHash: string): Student | null {
  for (const [student, { token }] of students) if (token === tokenHash) return student;
  for (const [student, token] of absent) if (token === tokenHash) return student;
  return null;
}

/** Every student of the class, present or absent, with the hash of their token. */
export function everyStudent({ students, absent }: ClassState): ReadonlyMap<Student, string> {
  return new Map([...absent, ...[...students].map(([student, { token }]) => [student, token] as const)]);
}

export function isStudent({ students, absent }: ClassState, who: string): boolean {
  return students.has(who) || absent.has(who);
}
