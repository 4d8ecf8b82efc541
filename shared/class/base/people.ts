/** The people of a class: students' pseudonyms and places, and the instructor's passphrase. */
import type { Seat } from '../../engine/game/seats.ts';

/** A pseudonym, `s1`, `s2` …, in order of arrival. */
export type Student = string;

/** A pseudonym, `p1`, `p2` … A person who plays assignments need not be a student of the class. */
export type Person = string;

export const isMeetingPseudonym = (who: string): boolean => who.startsWith('s');
export const isHomeworkPseudonym = (who: string): boolean => who.startsWith('p');

/** `r1` for a record that the instructor made, or `rs1` and `rp1` for one that began with that pseudonym. */
export type RecordId = string;

/** Who may join under a new name. `no-pin` is anybody, and asks for no PIN. */
export const JOINING_RULES = ['anybody', 'roster', 'nobody', 'no-pin'] as const;
export type JoiningRule = (typeof JOINING_RULES)[number];

/** How far the class had got when a student was first listed or seen. */
export interface Joined {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** How many sittings were over, and how many uploaded columns and assignments there were. */
  readonly sittings: number;
  readonly uploads: number;
  readonly homework: number;
  /** The assignments that had been closed by hand, each with the number of times that it had been reopened. */
  readonly closed?: Readonly<Record<number, number>>;
}

/** Where a student is: on a seat, beside another player on it, watching, or the commander of the red army. */
export interface SeatPlace {
  readonly room: string;
  /** Null for a watcher, and for the red army. */
  readonly seat: Seat | null;
  readonly role: 'player' | 'partner' | 'watcher' | 'red';
}

/** How to fill uneven rooms: bots take the empty seats, or extra students share a seat or watch. */
export type LeftoverPolicy = 'bots' | 'pairs' | 'watch';

export const MIN_PASSPHRASE_LENGTH = 8;

/** Normalizes a passphrase, so that equivalent ways to type it compare equal. */
export function tidyPassphrase(words: string): string {
  return words.normalize('NFKC').trim();
}

export function isLongPassphrase(words: string): boolean {
  return [...tidyPassphrase(words)].length >= MIN_PASSPHRASE_LENGTH;
}

export interface CampusUser {
  /** A hash of the issuer and the `sub`. */
  readonly person: string;
  /** Users can often choose `name` and `label`, so both are only for display. `label` is an email address or a username, if any. */
  readonly name: string;
  readonly label: string;
  /** The identifiers that the provider or the operator vouches for. One without a `field` may match any of the roster's fields. */
  readonly identifiers: readonly { readonly value: string; readonly field?: 'id' | 'email' | 'username' }[];
  /** Only for an account in an LMS. Its user can edit `id` and `email`, so those only suggest a match. */
  readonly listing?: { readonly lmsId: string; readonly id: string | null; readonly email: string | null };
}

export interface EnrolledStudent {
  /** What the class's rooms know the student by. It lets nobody in: a browser's token is looked up in the register. */
  readonly token: string;
  /** Null while the student waits. */
  readonly place: SeatPlace | null;
  /** The instructor chose this place, or sent the student to wait. */
  readonly byHand?: true;
}

/** `owner`, or a colleague's pseudonym: `t1`, `t2` … */
export type TeacherId = string;
