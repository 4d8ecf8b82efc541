/** Reads who somebody is, and their role in the course, from a launch or a roster. */
import * as v from 'valibot';
import { lmsIdOf } from '#shared/class/lms/course.ts';
import { fullName } from '#shared/class/people/roster/full-name.ts';
import { LONGEST_EMAIL, LONGEST_ID, type RosterEntry } from '#shared/class/people/roster/roster.ts';
import { tidyName, tidyText } from '#shared/engine/room/names.ts';
import { hashToken } from '../system/random-ids.ts';

/** A platform may withhold any of these, or send it empty. */
export const optionalText = v.fallback(v.string(), '');
export const PERSON_FIELDS = {
  name: optionalText,
  given_name: optionalText,
  family_name: optionalText,
  email: optionalText,
};
export const subSchema = v.pipe(v.string(), v.nonEmpty(), v.maxLength(255));

type Person = Readonly<Record<keyof typeof PERSON_FIELDS, string>>;

/** Moodle's `name` puts a Chinese given name first, so the parts are preferred. */
export function entryOf(
  platform: string,
  sub: string,
  person: Person,
  number: string,
): RosterEntry & { lmsId: string } {
  const [given = null, family = null] = [person.given_name, person.family_name].map(tidyName);
  const email = tidyText(person.email, LONGEST_EMAIL);
  const id = tidyText(number, LONGEST_ID);
  const names = [fullName([given ?? '', family ?? '']), person.name, email ?? '', id ?? ''];
  const name = names.map(tidyName).find(Boolean) ?? `LMS ${hashToken(sub).slice(0, 6)}`;
  const hasLongFamily = family?.includes(' ') === true && name.endsWith(` ${family}`);
  return { name, ...(hasLongFamily && { family }), id, email, username: null, lmsId: lmsIdOf(platform, sub) };
}

/** An account's `person`, by which ties and waiting lists know it. */
export const personOf = (lmsId: string): string => hashToken(`lms ${lmsId}`);

const MEMBERSHIP = 'http://purl.imsglobal.org/vocab/lis/v2/membership';

/** Only roles in the course count, and not those in the institution. A roster has their short names. */
export function roleAmong(roles: readonly string[]): 'teacher' | 'student' | null {
  const has = (role: string): boolean =>
    roles.some((one) => one === role || one === `${MEMBERSHIP}#${role}` || one.startsWith(`${MEMBERSHIP}/${role}#`));
  if (roles.some((one) => one.endsWith('#TestUser'))) return null;
  if (has('Instructor')) return 'teacher';
  return has('Learner') ? 'student' : null;
}
