/** Handlers for the teaching team: its members, and the owner's link and passphrase. */
import { isLongPassphrase, MIN_PASSPHRASE_LENGTH } from '#shared/class/base/people.ts';
import { respondTo } from '#shared/host/requests/result.ts';
import { hashToken } from '#server/system/random-ids.ts';
import { refused } from '#shared/wire/refusal.ts';
import { hashPassphrase, matchesPassphrase } from '#server/system/passphrase-hash.ts';
import type { Handlers } from '#server/socket/caller.ts';
import { asInstructor, withClassCode } from '../base/preconditions.ts';
import { teacherByToken } from '#shared/class/people/students.ts';

export const TEAM_HANDLERS = {
  team: asInstructor(async ({ team }, { command }) => (await team.run(command)) ?? { ok: true }),

  relink: asInstructor(({ ownerTokens }, { token }, caller) =>
    respondTo((answer) => ownerTokens.replaceLink(caller.token, hashToken(token), answer)),
  ),

  passphrase: asInstructor((classroom, { passphrase }, { throttle, token }) => {
    if (!isLongPassphrase(passphrase)) return refused('short-passphrase', { least: MIN_PASSPHRASE_LENGTH });
    // Hashing is costly, so this is throttled like opening a class.
    return throttle.open('passphrase', async () => {
      const hash = await hashPassphrase(passphrase);
      return (await classroom.ownerTokens.changePassphrase(token, hash)) ?? { ok: true };
    });
  }),

  revokeToken: async ({ deps }, { code, token }) => {
    const classroom = await deps.classes.find(code);
    if (classroom === null) return { ok: true };
    const { names, ownerTokens, teamAccounts } = classroom;
    const hash = hashToken(token);
    if (names.expects(hash)) return (await names.signOut(hash)) ?? { ok: true };
    if (teacherByToken(classroom.state, hash) === null) return { ok: true };
    return (await ownerTokens.revoke(hash)) ?? (await teamAccounts.revokeLaunch(hash)) ?? { ok: true };
  },

  recover: withClassCode(async (classroom, { code, passphrase, token }, { throttle }) => {
    const stored = classroom.state.passphrase;
    const isRight = () => matchesPassphrase(passphrase, stored);
    const refusal = await throttle.unlock(code, isRight, refused('wrong-passphrase'));
    return refusal ?? (await classroom.ownerTokens.admit(hashToken(token), stored)) ?? { ok: true };
  }),
} satisfies Partial<Handlers>;
