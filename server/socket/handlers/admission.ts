/**
 * Handlers for admission that another person grants: to recover a membership after a lost token, or to enter a room.
 * Before admission, they reveal only whether a name is in use. `join` and `attend` reveal that too.
 */
import { Classroom } from '#shared/host/class/whole/classroom.ts';
import { respondTo } from '#shared/host/requests/result.ts';
import { inRoom } from '#shared/host/requests/room-requests.ts';
import type { Room } from '#shared/host/room/room.ts';
import { tidyName } from '#shared/engine/room/names.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { hashToken } from '../../system/random-ids.ts';
import type { Handlers } from '../caller.ts';
import { findRoom } from './join.ts';
import { attend } from './class/people/devices.ts';
import type { Requests } from '#shared/wire/schemas.ts';

export const ADMISSION_HANDLERS = {
  claim: async (caller, { code, token, ...rest }) => {
    const { deps, throttle } = caller;
    const find = async () => (await deps.classes.find(code)) ?? findRoom(code, deps);
    const found = await throttle.lookUp<Classroom | Room>(code, find, refused('unknown-room', { code }));
    if ('ok' in found) return found;
    const { again, ...said } = rest;
    if (!(found instanceof Classroom)) return claimInRoom(found, said.name, hashToken(token), again);
    if (found.state.rehearsal === 'ended') return refused('rehearsal-ended');
    // In a class, nobody waits to get in. The device is unknown instead.
    const answer = await attend(found, { ...said, returning: true }, token, caller);
    return answer.ok ? { ok: true, in: true, ...(answer.provisional && { provisional: true }) } : answer;
  },

  answerClaim: inRoom(({ room, subscriber }, payload: Requests['answerClaim']) =>
    respondTo((answer) => {
      room.members.answerRequest(subscriber.member, payload.claim, payload.admit, answer);
    }),
  ),
} satisfies Partial<Handlers>;

function claimInRoom(room: Room, raw: string, token: string, again: boolean): Answer<'claim'> {
  const name = tidyName(raw);
  if (name === null) return refused('bad-name');
  if (room.state.class !== null) return refused('class-seats');
  if (room.memberWith(token) !== null) return { ok: true, in: true };
  const status = room.members.requestAdmission(name, token, again);
  if (status === 'open') return refused('unknown-member');
  return status === 'over' ? refused('claim-over') : { ok: true, in: false };
}
