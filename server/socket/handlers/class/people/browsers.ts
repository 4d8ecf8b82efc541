/** Handlers with which a student's browser signs in: by a name and a PIN, by a personal link, or by an account. */
import type { CampusUser } from '#shared/class/base/people.ts';
import { partOfAccount } from '#shared/class/people/records/accounts.ts';
import { partWithLink } from '#shared/class/people/records/records.ts';
import { INSTRUCTOR } from '#shared/host/class/base/presence.ts';
import type { Introduction } from '#shared/host/class/people/name-sign-in.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { tidyName } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { hashToken } from '#server/system/random-ids.ts';
import type { Caller, Handlers } from '#server/socket/caller.ts';
import { numberedNameOnly } from '#server/socket/numbered-name.ts';
import { withClassCode } from '../base/preconditions.ts';
import { readSignIn } from './sign-in.ts';

export const BROWSER_HANDLERS = {
  attend: withClassCode(async (classroom, { code, token, ...said }, caller) => {
    const introduction = await introduce(classroom, said, caller);
    if ('ok' in introduction) return introduction;
    const hash = hashToken(token);
    if (classroom.whoHas(hash) === INSTRUCTOR) return refused('not-student');
    const admitted = await (said.pin === undefined ? join : comeBack)(classroom, introduction, hash, caller);
    if (!admitted.ok) return admitted;
    const record = classroom.personalData.signedInWith(hash)?.record;
    const name = record ? classroom.personalData.nameOf(record) : null;
    return { ok: true, code, token, ...numberedNameOnly(name, introduction.name) };
  }),

  signIn: withClassCode(async (found, { code, token, by, again = false, ...rest }, { deps, throttle }) => {
    // Another server may have connected the course, or changed the roster.
    const classroom = by.kind === 'launch' ? ((await deps.classes.latest(code)) ?? found) : found;
    const hash = hashToken(token);
    if (classroom.whoHas(hash) === INSTRUCTOR) return refused('not-student');
    const account = by.kind === 'link' ? null : await accountOf(classroom, by, deps);
    if (account !== null && 'ok' in account) return account;
    const isMatched = account === null || (await classroom.studentAccounts.match(account, again));
    if (isMatched !== true) return isMatched || { ok: true, waits: true };
    const signIn = async (): Promise<Answer<'signIn'>> => {
      const view = await classroom.signIn({
        ...rest,
        token: hash,
        find: (register) => (account === null ? partWithLink(register, by.secret) : partOfAccount(register, account)),
      });
      return 'ok' in view ? view : { ok: true, ...view };
    };
    return rest.preview ? signIn() : throttle.open('sign-in', signIn);
  }),

  setPin: withClassCode(({ names }, { token, pin }, { throttle }) =>
    throttle.open('sign-in', async () => (await names.setPin(hashToken(token), pin)) ?? ({ ok: true } as const)),
  ),

  dropName: withClassCode(async ({ personalData, admission, presence }, { token }) => {
    const signedIn = personalData.signedInWith(hashToken(token));
    if (signedIn === null) return refused('bad-token');
    // On a shared computer, its student may be in another tab.
    const isInUse = signedIn.student !== null && presence.whereabouts(signedIn.student).is === 'here';
    const dropped = isInUse ? {} : await admission.dropName(signedIn);
    return 'ok' in dropped ? dropped : { ok: true, ...dropped };
  }),
} satisfies Partial<Handlers>;

type Admitted = { readonly ok: true } | Refused;

/** Only new students count against their address, so refused requests cannot lock others out. */
async function join(
  classroom: Classroom,
  said: Introduction,
  token: string,
  { deps, throttle }: Caller,
): Promise<Admitted> {
  const { arrivals } = deps.rateLimits;
  const wait = await arrivals.waitFor(classroom.code, throttle.address);
  const isNew = !classroom.names.expects(token);
  if (isNew && wait > 0 && (said.newPin !== undefined || classroom.joining === 'no-pin'))
    return refused('too-many', { seconds: wait });
  const student = await classroom.names.attend(said, token);
  if (typeof student !== 'string') return student;
  if (isNew) await arrivals.count(classroom.code, throttle.address);
  return { ok: true };
}

/** Wrong PINs count against the name instead, because a whole class may come from one address, with its share of typos. */
function comeBack({ names }: Classroom, said: Introduction, token: string, { throttle }: Caller): Promise<Admitted> {
  return throttle.open('sign-in', async (): Promise<Admitted> => {
    const student = await names.attend(said, token);
    return typeof student === 'string' ? { ok: true } : student;
  });
}

/** Tidies the name and checks the identifier, if there is one. Wrong identifiers are throttled like wrong passphrases. */
async function introduce(
  { code, personalData }: Classroom,
  said: Introduction,
  { throttle }: Caller,
): Promise<Introduction | Refused> {
  const name = tidyName(said.name);
  if (name === null) return refused('bad-name');
  const introduction = { ...said, name };
  if (typeof said.identifier !== 'string') return introduction;
  const isRight = () => Promise.resolve(personalData.identify(introduction).is !== 'mistaken');
  return (await throttle.unlock(`${code} roster`, isRight, refused('wrong-identifier'))) ?? introduction;
}

async function accountOf(
  { course }: Classroom,
  { kind, secret }: Requests['signIn']['by'],
  deps: Caller['deps'],
): Promise<CampusUser | Refused> {
  if (kind === 'account') {
    const who = await readSignIn(secret, deps);
    return 'ok' in who ? who : who.account;
  }
  const launch = await deps.lms.launches.read(secret);
  if ('ok' in launch) return launch;
  if (course.current?.key !== launch.course.key) return refused('no-course');
  if (launch.role !== 'student') return refused('not-student');
  return (await course.noteLaunch(launch.course)) ?? launch.account;
}
