/** Signs in the browser of a student who has come by their personal link or an account. Such a student gets into a locked class too. */
import type { RecordId } from '#shared/class/base/people.ts';
import { isVerified, nameIn, type Register, type StoredRecord } from '#shared/class/people/records/records.ts';
import { isIdentifierOf, isRespelling } from '#shared/class/people/roster/identify.ts';
import { withVerifiedBrowser } from '#shared/class/people/sign-in/verification.ts';
import { withoutNumber } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { SignInView } from '#shared/wire/wire.ts';
import type { Admission } from './admission.ts';
import type { Enrolment } from './enrolment.ts';
import type { PersonalData } from './personal-data.ts';
import type { PeopleHooks } from './types.ts';

export interface VerifiedRequest {
  /** Finds the stored record that has the link or the account. It is asked again when the edit's turn comes. */
  readonly find: (register: Register) => StoredRecord | null;
  /** The hash of the browser's token. */
  readonly token: string;
  readonly mine?: boolean | undefined;
  readonly preview?: boolean | undefined;
}

interface ClassParts {
  readonly personalData: PersonalData;
  readonly enrolment: Enrolment;
  readonly admission: Admission;
  readonly hooks: PeopleHooks;
}

export async function signInVerified(parts: ClassParts, request: VerifiedRequest): Promise<SignInView | Refused> {
  const { personalData, enrolment, admission, hooks } = parts;
  const { find, token, mine, preview } = request;
  const record = personalData.recordOf(find(personalData.register)?.id ?? '');
  if (record === null) return refused('bad-personal-link');
  const name = nameIn(record, personalData.of) ?? record.id;
  const typed = isVerified(record) ? null : hooks.typedWork(record);
  if (preview || (typed !== null && mine === undefined)) {
    const known = personalData.signedInWith(token);
    const own = known?.record === record;
    return { name, in: own && known.browser.vouched === true, ...(own && { own }), ...(typed && { typed }) };
  }

  const refusal =
    admission.refusalFor(record) ??
    (await enrolment.tryEdit((register) => {
      const part = find(register)?.id;
      const verification = { token, mine: typed === null || mine === true };
      return part === undefined ? 'bad-personal-link' : withVerifiedBrowser(register, { ...verification, part });
    }));
  if (refusal !== null) return refusal;
  const verified = personalData.recordOf(record.id);
  if (verified === null) return refused('bad-personal-link');
  const disowned = record.pseudonyms.filter((who) => !verified.pseudonyms.includes(who));
  await enrolment.yieldName(disowned, name);
  const student = await admission.admit(personalData.recordOf(verified.id) ?? verified, name);
  if (typeof student !== 'string') return student;
  await adoptRosterName(parts, verified.id, student);
  return { name, in: true };
}

/** Replaces what a student typed to find their roster entry with the entry's name. Before now, that would have shown whose identifier it is. */
async function adoptRosterName({ personalData, enrolment }: ClassParts, id: RecordId, student: string): Promise<void> {
  const entry = personalData.recordOf(id)?.listed?.entry;
  const typed = withoutNumber(personalData.of(student) ?? '');
  if (entry === undefined || typed === entry.name) return;
  if (isRespelling(typed, entry.name) || isIdentifierOf(entry, typed))
    await enrolment.rename(student, personalData.labelFor(student, entry.name));
}
