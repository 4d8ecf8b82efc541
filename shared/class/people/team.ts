/** The teaching team of a class. The log knows colleagues by pseudonym, and their names are stored with the students'. */

/** A `marker` is an assistant who may change marks. */
export const COLLEAGUE_ROLES = ['assistant', 'marker', 'co-instructor'] as const;
/** Each role may do everything that the ones before it may. */
const ROLES = [...COLLEAGUE_ROLES, 'owner'] as const;
export type TeamRole = (typeof ROLES)[number];

/** `owner`, or a colleague's pseudonym: `t1`, `t2` … */
export type TeacherId = string;
export const COLLEAGUE_ID = /^t[1-9]\d{0,2}$/;

/** The limit on colleagues, including those whose links were revoked. */
export const MAX_COLLEAGUES = 100;

export interface Teacher {
  readonly id: TeacherId;
  readonly role: TeamRole;
  /** The sections to which an assistant is limited. Null: the whole class. */
  readonly sections: readonly string[] | null;
}

export const OWNER: Teacher = { id: 'owner', role: 'owner', sections: null };

export interface Colleague extends Teacher {
  readonly role: (typeof COLLEAGUE_ROLES)[number];
  /** The hash of their token. */
  readonly link: string;
  /** The hashes of the tokens issued for their campus accounts. They stop working when `link` does. */
  readonly addedLinks?: readonly string[] | undefined;
  readonly revoked: boolean;
}

/** Who made a change, and when, in milliseconds since 1970. */
export interface Authorship {
  readonly by: TeacherId;
  readonly at: number;
}

export function hasRole({ role }: Pick<Teacher, 'role'>, least: TeamRole): boolean {
  return ROLES.indexOf(role) >= ROLES.indexOf(least);
}
