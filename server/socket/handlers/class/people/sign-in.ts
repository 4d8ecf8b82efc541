/** Handlers for campus sign-in, which yields an instructor's token or vouches for a student (ADR 56). */
import type { ClassState } from '#shared/class/whole/types.ts';
import { OWNER } from '#shared/class/people/team.ts';
import type { TeacherId } from '#shared/class/base/people.ts';
import { waitingAccountViews } from '#shared/class/people/records/accounts.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { AccountClass } from '#shared/wire/wire.ts';
import { deriveToken, type SignedInUser } from '#server/sign-in/sign-in.ts';
import { hashToken, newToken } from '#server/system/random-ids.ts';
import type { SocketDeps } from '#server/socket/deps.ts';
import type { Handlers } from '#server/socket/caller.ts';
import { asInstructor } from '../base/preconditions.ts';

export const SIGN_IN_HANDLERS = {
  beginSignIn: ({ deps: { signIn } }, { to, fresh = false }) => ('ok' in signIn ? signIn : signIn.begin(to, fresh)),

  finishSignIn: ({ deps: { signIn } }, { flow, response }) => ('ok' in signIn ? signIn : signIn.finish(flow, response)),

  waitingAccounts: asInstructor(async ({ studentAccounts, personalData }, { command }) => {
    const refusal = command === undefined ? null : await studentAccounts.run(command, newToken);
    return refusal ?? { ok: true, accounts: waitingAccountViews(personalData.register) };
  }),

  tieAccount: asInstructor(async (classroom, { proof }, { deps, author: { by } }) => {
    const { state } = classroom;
    const who = proof === undefined ? null : await readSignIn(proof, deps);
    const refusal = who === null || 'ok' in who ? who : await tie(classroom, by, who, state);
    if (refusal !== null) return refusal;
    const ties = await classroom.teamAccounts.ties();
    const own = ties.filter(({ teacher, salt }) => teacher.id === by && salt !== undefined);
    return { ok: true, labels: own.map(({ label }) => label) };
  }),

  accountClasses: async ({ deps }, { proof }) => {
    const who = await readSignIn(proof, deps);
    if ('ok' in who) return who;
    const classes: AccountClass[] = [];
    for (const classroom of await deps.classes.tiedTo(who.account.person)) {
      const { salt } = (await classroom.teamAccounts.bestTieOf(who.account.person)) ?? {};
      const { code, name } = classroom.state;
      if (salt !== undefined) classes.push({ code, token: deriveToken(who, salt), ...(name && { name }) });
    }
    return { ok: true, classes };
  },
} satisfies Partial<Handlers>;

export function readSignIn(proof: string, { signIn }: SocketDeps): Promise<SignedInUser | Refused> {
  return 'ok' in signIn ? Promise.resolve(signIn) : signIn.read(proof);
}

function tie(classroom: Classroom, id: TeacherId, who: SignedInUser, seen: ClassState): Promise<Refused | null> {
  const salt = newToken();
  const { person, label } = who.account;
  return classroom.teamAccounts.tie(id, { person, label, salt, link: hashToken(deriveToken(who, salt)) }, seen);
}

/**
 * The signed-in account that starts a class, null if there is none, or a refusal. A valid proof is needed only if the
 * server limits who may start classes, or with `mustTie`.
 */
export async function classCreatorOf(
  proof: string | undefined,
  mustTie: boolean,
  deps: SocketDeps,
): Promise<SignedInUser | Refused | null> {
  const who = proof === undefined ? null : await readSignIn(proof, deps);
  const signedIn = who === null || 'ok' in who ? null : who;
  if (signedIn === null && deps.limitsClasses) return refused('sign-in-required');
  if (signedIn === null) return mustTie ? refused('cannot-tie') : null;
  if (!deps.limitsClasses || signedIn.mayStartClass) return signedIn;
  deps.log.warn(
    { claims: signedIn.claims },
    'sign-in: an account may not start a class, because it fits no entry of OIDC_INSTRUCTORS',
  );
  return refused('not-a-teacher', { label: signedIn.account.label });
}

export function linkOwnerAccount(
  classroom: Classroom,
  who: SignedInUser,
  ownerTokenHash: string,
): Promise<Refused | null> {
  // A repeated `openClass` finds the class, whose link may have been replaced since.
  return tie(classroom, OWNER.id, who, { ...classroom.state, ownerTokenHash });
}
