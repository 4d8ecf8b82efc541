import { isLongPassphrase, MIN_PASSPHRASE_LENGTH } from '#shared/class/base/people.ts';
import { INSTRUCTOR } from '#shared/host/class/class-presence.ts';
import { respondTo } from '#shared/host/requests/result.ts';
import { hashToken } from '../../system/random-ids.ts';
import { refused } from '#shared/wire/refusal.ts';
import { LastViews } from '#shared/wire/view-patches.ts';
import { hashPassphrase, matchesPassphrase } from '../../system/passphrase-hash.ts';
import type { Handlers } from '../caller.ts';
import { asInstructor, asStudent, withClassCode } from './preconditions.ts';
import { classCreatorOf, linkOwnerAccount } from './sign-in.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { sittingOf } from '#shared/class/meetings/sittings.ts';

export const CLASS_HANDLERS = {
  openClass: async (caller, { token, settings, plan, passphrase, password, proof, mustTie, rehearsal }) => {
    const { deps, throttle } = caller;
    const founder = await classCreatorOf(proof, mustTie === true && rehearsal !== true, deps);
    if (founder !== null && 'ok' in founder) return founder;
    const kind = await deps.classPassword.admit(caller, password, rehearsal === true);
    if (typeof kind !== 'string') return kind;
    if (passphrase !== undefined && !isLongPassphrase(passphrase))
      return refused('short-passphrase', { least: MIN_PASSPHRASE_LENGTH });
    if (deps.disk.isNearlyFull) return refused('storage-full');
    return throttle.open('class', async () => {
      const hashed = () => hashPassphrase(passphrase ?? null);
      const opened = await deps.classes.open(hashToken(token), hashed, settings, plan, kind);
      if ('ok' in opened) return opened;
      const answer = { ok: true, code: opened.code, token } as const;
      if (founder === null || rehearsal === true) return answer;
      return (await linkOwnerAccount(opened, founder, hashToken(token))) ?? { ...answer, tied: true };
    });
  },

  enterClass: async (caller, { code, token, patches = false, attended, sitIn }) => {
    const classroom = await caller.deps.classes.find(code);
    if (classroom === null) return refused('bad-token');
    const hash = hashToken(token);
    const device = classroom.names.deviceWith(hash);
    const who =
      classroom.whoHas(hash) ?? (device && (await classroom.admission.bringIn(device))) ?? refused('bad-token');
    if (typeof who !== 'string') return who;
    const mayAttend = device === null || (await classroom.admission.mayAttend(device));
    return async (respond) => {
      // A client that has disconnected meanwhile must not stay marked as present forever.
      if (!caller.connected || classroom.gone) {
        respond(refused('moved'));
        return;
      }
      const subscriber = caller.enterClass(classroom, who, hash, teacherByToken(classroom.state, hash)?.id);
      if (mayAttend && (attended === undefined || attended === sittingOf(classroom.decided).meeting))
        classroom.term.welcome(who, sitIn);
      const view = classroom.viewFor(subscriber);
      caller.lastViews = patches && view?.role === 'instructor' ? new LastViews(view) : null;
      const { cursor } = classroom.presence.presenter;
      respond(view === null ? refused('bad-token') : { ok: true, class: view, ...(cursor && { led: cursor }) });
      if (who !== INSTRUCTOR) return classroom.noteEntry(who);
      classroom.term.callRoll();
      // Loads all rooms for an instructor, who enters them all anyway.
      await classroom.readRooms();
      await classroom.attempts.scoreOld();
      await classroom.term.noteVisit();
    };
  },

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
    return (await classroom?.ownerTokens.revoke(hashToken(token))) ?? { ok: true };
  },

  recover: withClassCode(async (classroom, { code, passphrase, token }, { throttle }) => {
    const stored = classroom.state.passphrase;
    const isRight = () => matchesPassphrase(passphrase, stored);
    const refusal = await throttle.unlock(code, isRight, refused('wrong-passphrase'));
    return refusal ?? (await classroom.ownerTokens.admit(hashToken(token), stored)) ?? { ok: true };
  }),

  study: asStudent(({ classroom, student, device }, { id, command }) =>
    respondTo((answer) => {
      classroom.study(student, device, id, command, answer);
    }),
  ),

  puzzleProgress: asStudent(({ classroom, student }, report) =>
    classroom.puzzle.report(classroom.state, student, report) ? { ok: true } : refused('not-offered'),
  ),

  reason: asStudent(
    async ({ classroom, student }, { discussion, text }) =>
      (await classroom.reasons.write(student, discussion, text)) ?? { ok: true },
  ),

  stuck: asStudent(
    ({ classroom, student }, { on, screen = on?.warning && { session: on.session, warning: on.warning } }) => {
      classroom.presence.noteReport(student, { ...(on && { stuck: on }), ...(screen && { screen }) });
      return { ok: true };
    },
  ),
} satisfies Partial<Handlers>;
