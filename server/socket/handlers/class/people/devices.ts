/** Handlers with which a student's device gets into a class: by a name, by a personal link, or by a code from another device. */
import { randomInt } from 'node:crypto';
import { hasBegun } from '#shared/class/homework/attempts.ts';
import { sittingOf } from '#shared/class/meetings/sittings.ts';
import type { Introduction } from '#shared/class/people/devices/newcomers.ts';
import { nameIn, recordWithLink } from '#shared/class/people/records/records.ts';
import { INSTRUCTOR } from '#shared/host/class/base/presence.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { PAIRING_MS } from '#shared/class/people/pins-part.ts';
import { typedUnder } from '#shared/class/people/devices/inheritance.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { Answer, TypedWork } from '#shared/wire/wire.ts';
import { hashToken } from '#server/system/random-ids.ts';
import type { Caller, Handlers } from '#server/socket/caller.ts';
import { introduce, withClassCode } from '../base/preconditions.ts';
import { numberedNameOnly } from '#server/socket/numbered-name.ts';

export const DEVICE_HANDLERS = {
  attend: withClassCode((classroom, { code: _, token, ...said }, caller) => attend(classroom, said, token, caller)),

  signIn: withClassCode(async (classroom, { code, link, preview, mine, token }) => {
    const { personalData, admission } = classroom;
    const device = recordWithLink(personalData.register, link) && personalData.deviceWith(hashToken(link));
    if (device === null) return refused('bad-personal-link');
    const earlier = token === undefined ? undefined : hashToken(token);
    if (!preview)
      return (await admission.signIn(device.token, { mine, token: earlier })) ?? { ok: true, code, token: link };
    const name = nameIn(device.record, personalData.of) ?? device.record.id;
    const typed = typedUnder(personalData.deviceLookup(), device, earlier);
    const asked = typed.length > 0 && { typed: typedWork(classroom, typed) };
    return { ok: true, code, token: link, name, in: device.student !== null, ...asked };
  }),

  offerPin: withClassCode(async ({ personalData, pairing }, { token }) => {
    const device = personalData.deviceWith(hashToken(token));
    if (device === null || device.own.pseudonyms.length === 0) return refused('bad-token');
    const pin = await pairing.offer(device.token, () => String(randomInt(1e8)).padStart(8, '0'));
    const name = personalData.nameOfDevice(device);
    return typeof pin === 'string'
      ? { ok: true, pin, seconds: PAIRING_MS / 1000, ...(name !== null && { name }) }
      : pin;
  }),

  pinStatus: withClassCode(async (found, { code, token, pin }, { deps }) => {
    // Another server may have taken the code.
    const { personalData, pairing } = (await deps.classes.latest(code)) ?? found;
    const device = personalData.deviceWith(hashToken(token));
    return device === null ? refused('bad-token') : { ok: true, status: pairing.statusOf(device.token, pin) };
  }),

  pair: withClassCode(async (found, { code, token, pin, name: typed }, { deps, throttle }) => {
    // Another server may have made the offer.
    const classroom = (await deps.classes.latest(code)) ?? found;
    const { personalData, pairing } = classroom;
    const hash = hashToken(token);
    if (classroom.whoHas(hash) === INSTRUCTOR) return refused('not-student');
    const by = pairing.check(pin, hash, typed);
    if (typeof by !== 'string') return by;
    // Each pairing writes to the class's log, so it is throttled like beginning homework.
    return throttle.open('attempt', async (): Promise<Answer<'pair'>> => {
      const refusal = await pairing.redeem(by, pin, hash);
      const device = personalData.deviceWith(hash);
      const name = device && personalData.nameOfDevice(device);
      return refusal ?? { ok: true, code, token, ...(name !== null && { name }) };
    });
  }),

  namesake: withClassCode(async ({ personalData, admission }, { token }) => {
    const device = personalData.deviceWith(hashToken(token));
    return device === null ? refused('bad-token') : { ok: true, ...(await admission.declareNamesake(device)) };
  }),

  dropName: withClassCode(async ({ personalData, admission, presence }, { token }) => {
    const device = personalData.deviceWith(hashToken(token));
    if (device === null) return refused('bad-token');
    // On a shared computer, its student may be in another tab.
    const isInUse = device.student !== null && presence.whereabouts(device.student).is === 'here';
    return isInUse ? { ok: true } : { ok: true, ...(await admission.dropName(device)) };
  }),
} satisfies Partial<Handlers>;

export async function attend(
  classroom: Classroom,
  said: Introduction,
  token: string,
  caller: Caller,
): Promise<Answer<'attend'>> {
  const { deps, throttle } = caller;
  const introduction = await introduce(classroom, said, caller);
  if ('ok' in introduction) return introduction;
  const { code, personalData, admission } = classroom;
  const hash = hashToken(token);
  const { arrivals } = deps.rateLimits;
  const wait = await arrivals.waitFor(code, throttle.address);
  if (classroom.whoHas(hash) === INSTRUCTOR) return refused('not-student');
  const isNew = !admission.expects(hash);
  if (isNew && wait > 0) return refused('too-many', { seconds: wait });
  const student = await admission.attend(introduction, hash);
  if (typeof student !== 'string') return student;
  // Only admitted students count, so refused requests cannot lock others out.
  if (isNew) await arrivals.count(code, throttle.address);
  const label = numberedNameOnly(personalData.of(student), introduction.name);
  return { ok: true, code, token, ...label, ...personalData.provisionalField(personalData.deviceWith(hash)) };
}

function typedWork({ state, personalData }: Classroom, pseudonyms: readonly string[]): TypedWork {
  const attended = [
    ...state.term.ended.map(({ marks, unmarked = [] }) => [...Object.keys(marks), ...unmarked]),
    [...state.present.keys()],
  ];
  const meetings = attended.flatMap((all, i) =>
    pseudonyms.some((who) => all.includes(who)) ? sittingOf(state, i + 1).meeting : [],
  );
  const homework = state.assignments.flatMap(({ title, gone }, i) =>
    !gone && pseudonyms.some((who) => hasBegun(state, i + 1, who)) ? { assignment: i + 1, title } : [],
  );
  return { name: personalData.of(pseudonyms[0] ?? ''), meetings: [...new Set(meetings)], homework };
}
