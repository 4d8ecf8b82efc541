/** Handlers that concern a whole class: opening, entering and deleting it, and the commands that may belong to any subject. */
import { isLongPassphrase, MIN_PASSPHRASE_LENGTH } from '#shared/class/base/people.ts';
import { INSTRUCTOR } from '#shared/host/class/base/presence.ts';
import { respondTo } from '#shared/host/requests/result.ts';
import { hashToken } from '#server/system/random-ids.ts';
import { tallyRevisitedWeek } from '#shared/host/class/marks/standings.ts';
import { refused } from '#shared/wire/refusal.ts';
import { LastViews } from '#shared/wire/view-patches.ts';
import { hashPassphrase } from '#server/system/passphrase-hash.ts';
import type { Handlers } from '../../caller.ts';
import { asInstructor, asStudent } from './base/preconditions.ts';
import { classCreatorOf, linkOwnerAccount } from './people/sign-in.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { sittingOf } from '#shared/class/meetings/sittings.ts';

export const WHOLE_HANDLERS = {
  openClass: async (caller, request) => {
    const { deps, throttle } = caller;
    const { token, settings, plan: agenda, passphrase, password, proof, mustTie, demo } = request;
    const isRehearsal = request.rehearsal === true || demo !== undefined;
    const founder = await classCreatorOf(proof, mustTie === true && !isRehearsal, deps);
    if (founder !== null && 'ok' in founder) return founder;
    const kind = await deps.classPassword.admit(caller, password, isRehearsal);
    if (typeof kind !== 'string') return kind;
    if (passphrase !== undefined && !isLongPassphrase(passphrase))
      return refused('short-passphrase', { least: MIN_PASSPHRASE_LENGTH });
    if (deps.disk.isNearlyFull) return refused('storage-full');
    return throttle.open('class', async () => {
      const hashed = () => hashPassphrase(passphrase ?? null);
      const opened = await (demo === undefined
        ? deps.classes.open(hashToken(token), hashed, settings, agenda, kind)
        : deps.classes.openAfter(hashToken(token), kind, { id: await deps.demoPast(), language: demo }));
      if ('ok' in opened) return opened;
      const answer = { ok: true, code: opened.code, token } as const;
      if (founder === null || isRehearsal) return answer;
      return (await linkOwnerAccount(opened, founder, hashToken(token))) ?? { ...answer, tied: true };
    });
  },

  enterClass: async (caller, { code, token, lean = false, patches = lean, attended, sitIn }) => {
    const classroom = await caller.deps.classes.find(code);
    if (classroom === null) return refused('bad-token');
    const hash = hashToken(token);
    const { record } = classroom.personalData.signedInWith(hash) ?? {};
    const who = classroom.whoHas(hash) ?? (record ? await classroom.admission.bringIn(record) : refused('bad-token'));
    if (typeof who !== 'string') return who;
    const mayAttend = record === undefined || (await classroom.admission.mayAttend(record));
    if (who === INSTRUCTOR) await tallyRevisitedWeek(classroom, caller.deps.clock);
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
      caller.outlet.isLean = lean && caller.lastViews !== null;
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

  study: asStudent(({ classroom, student, record }, { id, command }) =>
    respondTo((answer) => {
      classroom.study(student, record, id, command, answer);
    }),
  ),

  teach: asInstructor((classroom, { id, command, step }, { author }) => {
    const groups = command.type === 'assign' ? [command, ...(('practice' in command && command.practice) || [])] : [];
    const chosen = groups.flatMap(({ records = [] }) => records);
    if (chosen.some((id) => classroom.personalData.recordOf(id) === null)) return refused('unknown-student');
    const signed = command.type === 'correct-key' ? { ...command, author } : command;
    return respondTo((answer) => classroom.teach(id, signed, answer, step));
  }),

  deleteSession: asInstructor((classroom, { session }) => respondTo((answer) => classroom.erase(session, answer))),

  deleteClass: asInstructor((classroom, { code }, { deps }) => {
    if (code !== classroom.code) return refused('bad-request', { request: 'deleteClass', at: 'code' });
    return respondTo((answer) => deps.classes.delete(classroom, answer));
  }),
} satisfies Partial<Handlers>;
