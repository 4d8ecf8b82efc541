import { peopleIn } from '#shared/class/homework/assignments.ts';
import { deletionRequests, isStudent } from '#shared/class/people/students.ts';
import { clashesBetween } from '#shared/class/people/records/adjustments.ts';
import { recordViews, type RecordCommand } from '#shared/class/people/records/records.ts';
import { tidyEntry, withoutDuplicates, type StudentKey } from '#shared/class/people/roster/roster.ts';
import type { Classroom } from '#shared/host/class/classroom.ts';
import { respondTo } from '#shared/host/requests/result.ts';
import { sameName, tidyName } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { newToken } from '../../system/random-ids.ts';
import type { Handlers } from '../caller.ts';
import { asInstructor } from './preconditions.ts';
import { withSection } from '#shared/class/people/sections.ts';
import { EVERY_COLUMN, type MarkChange } from '#shared/class/people/records/mark-history.ts';
import { unapprovedIn } from '#shared/class/people/devices/devices.ts';
import { deviceViews } from '#shared/class/marks/whose-work/conflicts.ts';
import type { Authorship } from '#shared/class/people/team.ts';

export const RECORDS = {
  roster: asInstructor(async (classroom, request) => {
    const { students, names = [], corrections = [], only, mode = 'correct', preview, seen } = request;
    const entries = (students ?? names.map((name) => ({ name, id: null, email: null, username: null }))).map(tidyEntry);
    const uploaded = withoutDuplicates(entries.filter((one) => one !== null));
    const upload = { entries: uploaded, mode, corrections } as const;
    if (preview === true) {
      const tried = classroom.enrolment.tryUpload(upload);
      return tried.ok ? { ok: true, effect: tried.effect, digest: tried.digest } : tried;
    }
    const refusal = await classroom.enrolment.upload(upload, seen);
    return (
      refusal ??
      respondTo((answer) => {
        classroom.runInternal({ type: 'list', only }, answer);
      })
    );
  }),

  records: asInstructor(async (classroom, { command }, { author, sees }) => {
    const { names } = classroom;
    const refusal = command === undefined ? null : await runOnRecords(classroom, command, author);
    if (refusal !== null) return refusal;
    const records = recordViews(names.register, names.of, deletionRequests(classroom.state)).map((listed) => {
      const view = withSection(classroom.state, names.register, listed);
      const record = names.recordOf(view.record);
      const { adjustments = {}, uploaded = {} } = record ?? {};
      const unapproved = record === null ? [] : unapprovedIn(names.enrolled(), record);
      return {
        ...view,
        ...(record && record.pseudonyms.length > 0 && { devices: deviceViews(classroom.state, record) }),
        ...(unapproved.length > 0 && { unapproved }),
        ...(Object.keys(adjustments).length > 0 && { adjustments }),
        ...(Object.keys(uploaded).length > 0 && { uploaded }),
      };
    });
    return { ok: true, records: records.filter(({ record }) => sees(record)) };
  }),

  markHistory: asInstructor(({ names, state }, { record, column }) => {
    const parts = names.recordOf(record)?.parts;
    if (parts === undefined) return refused('unknown-student');
    const own = parts.flatMap(({ history = {} }) => [column, EVERY_COLUMN].flatMap((one) => history[one] ?? []));
    const keys = (state.keyCorrections ?? []).flatMap(({ column: corrected, ...author }): MarkChange[] =>
      column.replace('_continued', '') === corrected ? [{ ...author, action: 'correct-key' }] : [],
    );
    return { ok: true, changes: [...own, ...keys].sort((a, b) => a.at - b.at) };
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

function runOnRecords(
  { enrolment, devices }: Classroom,
  command: RecordCommand,
  author: Authorship,
): Promise<Refused | null> {
  switch (command.type) {
    case 'approve':
    case 'let-in':
    case 'settle':
    case 'move-work':
    case 'discard-work':
      return devices.run(command, author);
    default:
      return enrolment.run(command, newToken, author);
  }
}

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
  const { names, enrolment } = classroom;
  const name = tidyName(raw);
  if (name === null) return refused('bad-name');
  const identity = names.identify({ name, identifier: null });
  const fits = identity.is === 'settled' ? [...identity.fits, ...[identity.identified ?? []].flat()] : [];
  const others = fits.filter(({ pseudonyms }) => !pseudonyms.includes(who));
  const rivals = enrolment.studentsAmong(others, name);
  if (key === undefined && rivals.some((one) => sameName(names.of(one) ?? '', name)))
    return refused('name-taken', { name });
  const [only] = rivals.length === 0 && others.length === 1 ? others : [];
  // Don't match a roster entry by the new name alone if the two records clash, or an override would stop counting.
  const clashes = clashesBetween(only, names.recordOf(who) ?? {});
  const wanted = key ?? (clashes.length === 0 ? only?.listed?.key : undefined);
  const refusal = wanted === undefined ? null : await enrolment.match(who, wanted, name);
  if (refusal === null) await enrolment.rename(who, key === undefined ? name : names.labelFor(who, name));
  return refusal;
}
