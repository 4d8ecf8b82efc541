/** Handlers for opening a room, looking it up by code, and joining it. A member gets a token, and enters with it. */
import { isInRecess, isMeetingOn } from '#shared/class/meetings/sittings.ts';
import { publicHomework } from '#shared/host/class/homework/assignment-views.ts';
import type { Room } from '#shared/host/room/room.ts';
import { newToken } from '../../system/random-ids.ts';
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import { uniqueName, tidyName } from '#shared/engine/room/names.ts';
import type { ClassCard } from '#shared/wire/class-view.ts';
import { nameTakenRefusal, refused } from '#shared/wire/refusal.ts';
import type { RoomCard } from '#shared/wire/room-view.ts';
import type { SocketDeps } from '../deps.ts';
import type { Handlers } from '../caller.ts';
import { numberedNameOnly } from '../numbered-name.ts';
import { noteGivingUp } from '#shared/host/requests/room-requests.ts';

export const JOIN_HANDLERS = {
  open: async ({ deps, throttle }, { name, settings }) => {
    const tidy = tidyName(name);
    if (tidy === null) return refused('bad-name');
    if (deps.disk.isNearlyFull) return refused('storage-full');
    return throttle.open('room', async () => (await deps.rooms.open(settings)).members.join(tidy, newToken()));
  },

  look: async (caller, { code }) => {
    const { deps, throttle } = caller;
    const card = await throttle.lookUp(
      code,
      async () => (await classCard(code, deps)) ?? roomCard(code, deps),
      refused('unknown-room', { code }),
    );
    if ('ok' in card) return card;
    const room = deps.rooms.running(code);
    if (room !== null) noteGivingUp(caller, room);
    return { ok: true, ...card };
  },

  join: async ({ deps, throttle }, { code, name, token, namesake = false }) => {
    const room = await throttle.lookUp(code, () => findRoom(code, deps), refused('unknown-room', { code }));
    if ('ok' in room) return room;
    if (room.state.class !== null) return refused('class-seats');
    const tidy = tidyName(name);
    if (tidy === null) return refused('bad-name');
    const { members } = room;
    const { joins } = deps.rateLimits;
    const own = token ?? newToken();
    const wait = await joins.waitFor(code, throttle.address);
    // A client that retries after a lost response is already a member.
    const isNew = members.find(deps.tokenHash(own)) === null;
    const label = namesake ? uniqueName(tidy, members.namesInUse) : tidy;
    if (isNew && members.isTaken(label)) return nameTakenRefusal(label, members.namesInUse);
    if (isNew && !members.isOpen) return refused('ask-host', numberedNameOnly(label, tidy));
    if (isNew && wait > 0) return refused('too-many', { seconds: wait });
    const joined = await members.join(label, own);
    if (isNew && joined.ok) await joins.count(code, throttle.address);
    return joined.ok && isNew ? { ...joined, ...numberedNameOnly(label, tidy) } : joined;
  },
} satisfies Partial<Handlers>;

/** Also returns null for a room whose first member is still joining. */
export async function findRoom(code: string, { rooms }: SocketDeps): Promise<Room | null> {
  const room = await rooms.find(code);
  return room !== null && room.state.host !== null ? room : null;
}

async function roomCard(
  code: string,
  deps: SocketDeps,
): Promise<{ readonly room: RoomCard; readonly home: string } | null> {
  const room = await findRoom(code, deps);
  if (room === null) return null;
  const { phase, settings, chairs } = room.state;
  const free = [...chairs.values()].filter(({ member }) => member === null).length;
  return {
    room: { code, phase, protocol: protocolIdOf(settings), armies: settings.armies, free },
    home: room.state.class ?? code,
  };
}

async function classCard(
  code: string,
  { classes }: SocketDeps,
): Promise<{ readonly class: ClassCard; readonly home: string } | null> {
  const classroom = await classes.find(code);
  if (classroom === null) return null;
  const { state } = classroom;
  const { name, locked, rehearsal } = state;
  const homework = publicHomework(state, classroom.now());
  const expectsStudents = state.agenda.since === null ? !isInRecess(state) : isMeetingOn(state, classroom.now());
  const offer = homework.length > 0 && { homework, ...(expectsStudents && { expectsStudents }) };
  const { entrance: course } = classroom.course;
  const ways = { locked, joining: classroom.joining, ...(course && { course }) };
  return { class: { code, ...ways, ...(name && { name }), ...(rehearsal && { rehearsal }), ...offer }, home: code };
}
