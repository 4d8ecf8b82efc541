/** Handles a request to join a room as a member. */
import type { Member } from '../../room/events.ts';
import { sameName } from '../../room/names.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Answer } from '../../wire/wire.ts';
import type { Room } from '../room/room.ts';

export interface JoinDeps {
  readonly tokenHash: (token: string) => string;
  readonly keepName: (code: string, member: Member, name: string) => Promise<void>;
}

/** Somebody else here has a name that sounds or looks the same. */
export function isTaken(room: Room, name: string): boolean {
  return room.namesHere.some((other) => sameName(other, name));
}

/** A retry with the same token, after a lost response, returns the same membership. */
export async function joinRoom(
  name: string,
  token: string,
  room: Room,
  { tokenHash, keepName }: JoinDeps,
): Promise<Answer<'join'>> {
  const hash = tokenHash(token);
  if (room.memberToBe(hash) === null && isTaken(room, name)) return refused('name-taken', { name });
  const member = await new Promise<Member | Refused>((resolve) => {
    room.join(name, hash, resolve);
  });
  if (typeof member !== 'string') return member;
  await keepName(room.code, member, room.names.get(member) ?? name);
  return { ok: true, code: room.code, token };
}
