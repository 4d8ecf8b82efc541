/** Handlers for the roster, and for the students' records, names and personal links. */
import { peopleIn } from '#shared/class/homework/attempts.ts';
import { deletionRequests, isStudent } from '#shared/class/people/students.ts';
import { clashesBetween } from '#shared/class/people/records/adjustments.ts';
import { isTaken, recordViews } from '#shared/class/people/records/records.ts';
import { tidyEntry, withoutDuplicates, type StudentKey } from '#shared/class/people/roster/roster.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { respondTo } from '#shared/host/requests/result.ts';
import { sameName, tidyName } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { newToken } from '#server/system/random-ids.ts';
import type { Handlers } from '#server/socket/caller.ts';
import { asInstructor } from '../base/preconditions.ts';
import { withSection } from '#shared/class/people/sections.ts';
import { joiningAfterUpload } from '#shared/class/people/sign-in/joining.ts';

export const RECORD_HANDLERS = {
  roster: asInstructor(async (classroom, request) => {
    const { students, names = [], corrections = [], apart = [], only, mode = 'correct', preview, seen } = request;
    const entries = (students ?? names.map((name) => ({ name, id: null, email: null, username: null }))).map(tidyEntry);
    const uploaded = withoutDuplicates(entries.filter((one) => one !== null));
    const leftOut = (request.leftOut ?? []).flatMap((one) => tidyEntry(one) ?? []);
    const upload = { entries: uploaded, mode, corrections, leftOut, apart } as const;
    if (preview === true) {
      const tried = classroom.enrolment.tryUpload(upload);
      if (!tried.ok) return tried;
      const { leftOut: remembered = [] } = classroom.personalData.register;
      return { ok: true, effect: tried.effect, digest: tried.digest, ...(remembered.length > 0 && { remembered }) };
    }
    const refusal = await classroom.enrolment.upload(upload, seen);
    return (
      refusal ??
      respondTo((answer) => {
        classroom.runInternal(
          { type: 'joining-set', joining: joiningAfterUpload(classroom.admission.joining, only) },
          answer,
        );
      })
    );
  }),

  records: asInstructor(async (classroom, { command }, { author, sees }) => {
    const { personalData } = classroom;
    const refusal = command === undefined ? null : await classroom.records.run(command, newToken, author);
    if (refusal !== null) return refusal;
    const records = recordViews(personalData.register, personalData.of, deletionRequests(classroom.state)).map(
      (listed) => {
        const view = withSection(classroom.state, personalData.register, listed);
        const record = personalData.recordOf(view.record);
        const { adjustments = {}, uploaded = {} } = record ?? {};
        return {
          ...view,
          ...(Object.keys(adjustments).length > 0 && { adjustments }),
          ...(Object.keys(uploaded).length > 0 && { uploaded }),
        };
      },
    );
    return { ok: true, records: records.filter(({ record }) => sees(record)) };
  }),

  links: asInstructor(async ({ enrolment }) => {
    const links = await enrolment.links(newToken);
    return 'ok' in links ? links : { ok: true, links };
  }),

  nameStudent: asInstructor(async (classroom, { student: who, name, key }) => {
    const { state } = classroom;
    const isPerson = peopleIn(state).has(who);
    // People who do homework choose their own names, so an instructor may only delete or match them.
    const isKnown = isPerson ? name === null || key !== undefined : isStudent(state, who);
    if (!isKnown) return refused('unknown-student');
    return (await (name === null ? deleteName(classroom, who) : rename(classroom, who, name, key))) ?? { ok: true };
  }),
} satisfies Partial<Handlers>;

/** Deletes a student's name, and their reasons, which may give it away. Their marks stay. */
async function deleteName({ enrolment, attempts, reasons }: Classroom, who: string): Promise<null> {
  await enrolment.unlist(who);
  attempts.forget(who);
  await enrolment.rename(who, null);
  await reasons.forget(who);
  return null;
}

/** Without a key, a student keeps their record, unless the new name is that of a roster entry for which nobody has come. */
async function rename(classroom: Classroom, who: string, raw: string, key?: StudentKey): Promise<Refused | null> {
  const { decided, personalData, enrolment } = classroom;
  const name = tidyName(raw);
  if (name === null) return refused('bad-name');
  const identity = personalData.identify({ name, identifier: null });
  const fits = identity.is === 'settled' ? identity.fits : [];
  const others = fits.filter(({ pseudonyms }) => !pseudonyms.includes(who));
  const hasName = (one: string): boolean => isStudent(decided, one) && sameName(personalData.of(one) ?? '', name);
  if (key === undefined && others.some(({ pseudonyms }) => pseudonyms.some(hasName)))
    return refused('name-taken', { name });
  const [only] = others.length === 1 && !others.some(isTaken) ? others : [];
  // Don't match a roster entry by the new name alone if the two records clash, or an override would stop counting.
  const clashes = clashesBetween(only, personalData.recordOf(who) ?? {});
  const wanted = key ?? (clashes.length === 0 ? only?.listed?.key : undefined);
  const refusal = wanted === undefined ? null : await enrolment.match(who, wanted, name);
  if (refusal === null) await enrolment.rename(who, key === undefined ? name : personalData.labelFor(who, name));
  return refusal;
}
