/**
 * Handlers for admission that another person grants: to recover a membership after a lost token, or to enter a room.
 * Before admission, they reveal only whether a name is in use. `join` and `attend` reveal that too.
 */
import type { SelfIdentification } from '../../../shared/class/students/identify.ts';
import { INSTRUCTOR } from '../../../shared/host/class/class-presence.ts';
import { Classroom } from '../../../shared/host/class/classroom.ts';
import { respondTo } from '../../../shared/host/requests/result.ts';
import { inRoom } from '../../../shared/host/requests/room-requests.ts';
import type { Room } from '../../../shared/host/room/room.ts';
import { tidyName } from '../../../shared/engine/room/names.ts';
import { refused } from '../../../shared/wire/refusal.ts';
import type { Answer } from '../../../shared/wire/wire.ts';
import { hashToken } from '../../system/random-ids.ts';
import type { Handlers } from '../caller.ts';
import { findRoom } from './join.ts';
import { asInstructor, introduce } from './preconditions.ts';

interface Claim extends SelfIdentification {
  /** The hash of the token. */
  readonly token: string;
  readonly again: boolean;
}

export const ADMISSION_HANDLERS = {
  claim: async (caller, { code, token, ...rest }) => {
    const { deps, throttle } = caller;
    const find = async () => (await deps.classes.find(code)) ?? findRoom(code, deps);
    const found = await throttle.lookUp<Classroom | Room>(code, find, refused('unknown-room', { code }));
    if ('ok' in found) return found;
    const claim = { ...rest, token: hashToken(token) };
    if (!(found instanceof Classroom)) return claimInRoom(found, claim);
    if (found.state.rehearsal === 'ended') return refused('rehearsal-ended');
    const introduced = await introduce(found, claim, caller);
    return 'ok' in introduced ? introduced : claimInClass(found, introduced);
  },

  answerClaim: (caller, payload) => (payload.room === undefined ? answerAsInstructor : answerInRoom)(caller, payload),

  admitClaims: asInstructor(async (classroom, { claims }) => {
    const admitted = await classroom.claims.admitAll(claims);
    return typeof admitted === 'number' ? { ok: true, admitted } : admitted;
  }),
} satisfies Partial<Handlers>;

const answerAsInstructor = asInstructor(
  async ({ claims }, { claim, admit }: { claim: number; admit: boolean }) =>
    (await claims.answer(claim, admit)) ?? ({ ok: true } as const),
);

const answerInRoom = inRoom(({ room, subscriber }, payload: { claim: number; admit: boolean; room?: string }) =>
  respondTo((answer) => {
    room.members.answerRequest(subscriber.member, payload.claim, payload.admit, answer);
  }),
);

function claimInClass(classroom: Classroom, { token, again, ...introduction }: Claim): Answer<'claim'> {
  const known = classroom.whoHas(token);
  if (known === INSTRUCTOR) return refused('not-student');
  if (known !== null) return { ok: true, in: true };
  const identity = classroom.names.identify(introduction);
  const [student] = classroom.enrolment.studentsAmong(
    identity.is === 'settled' ? identity.fits : [],
    introduction.name,
  );
  if (student === undefined) return refused('unknown-student');
  const answer = answerTo(classroom.claims.ask(student, token, again));
  return answer.ok && classroom.claims.hasPersonalAccess(student) ? { ...answer, personal: true } : answer;
}

function claimInRoom(room: Room, { name: raw, token, again }: Claim): Answer<'claim'> {
  const name = tidyName(raw);
  if (name === null) return refused('bad-name');
  if (room.state.class !== null) return refused('class-seats');
  if (room.memberWith(token) !== null) return { ok: true, in: true };
  const status = room.members.requestAdmission(name, token, again);
  return status === 'open' ? refused('unknown-member') : answerTo(status);
}

function answerTo(status: 'waits' | 'over'): Answer<'claim'> {
  return status === 'over' ? refused('claim-over') : { ok: true, in: false };
}
