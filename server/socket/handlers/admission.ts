/**
 * Handlers for admission that another person grants: to recover a membership after a lost token, or to enter a room.
 * Before admission, they reveal only whether a name is in use. `join` reveals that too.
 */
import { respondTo } from '#shared/host/requests/result.ts';
import { inRoom } from '#shared/host/requests/room-requests.ts';
import type { Room } from '#shared/host/room/room.ts';
import { tidyName } from '#shared/engine/room/names.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { hashToken } from '../../system/random-ids.ts';
import type { Handlers } from '../caller.ts';
import { findRoom } from './join.ts';
import type { Requests } from '#shared/wire/schemas.ts';

export const ADMISSION_HANDLERS = {
  claim: async ({ deps, throttle }, { code, token, name, again }) => {
    const room = await throttle.lookUp(code, () => findRoom(code, deps), refused('unknown-room', { code }));
    return 'ok' in room ? room : claimInRoom(room, name, hashToken(token), again);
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
