import { protocolField } from '../../engine/game/protocol-id.ts';
import { isAtClosingQuestions } from '../../learning/lessons/scene-questions.ts';
import { mayOpenGame } from '../../engine/room/finished-nights.ts';
import { seatOf } from '../../engine/room/parts/members.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { RequestName, Requests } from '../../wire/schemas.ts';
import { RawJson, jsonObject } from '../base/json-text.ts';
import { mayGetRecord, type RoomAccess } from '../room/room-view.ts';
import type { VerdictCache } from '../room/verdict-cache.ts';
import type { Room } from '../room/room.ts';
import type { Rooms } from '../room/rooms.ts';
import { respondTo, type Result } from './result.ts';
import type { EnteredRoom, EnteredRooms } from './entered-rooms.ts';
import { splitInstanceId } from '../../engine/judge/instances.ts';

/** The caller: a socket of the server, or the page itself if the host runs in a browser. */
export interface RoomCaller {
  readonly connected: boolean;
  readonly entered: EnteredRooms;
  readonly isProgram?: boolean;
  readonly deps: {
    readonly rooms: Rooms;
    /** Missing in a browser, which hosts no classes. */
    readonly classes?: { readonly passFor: (room: Room, tokenHash: string) => Promise<RoomAccess> };
    readonly verdicts: VerdictCache;
    readonly tokenHash: (token: string) => string;
  };
}

type RoomRequests = {
  readonly [Name in RequestName]?: (
    caller: RoomCaller,
    payload: Requests[Name],
  ) => Result<Name> | Promise<Result<Name>>;
};

export const ROOM_HANDLERS = {
  enter: async (caller, { code, token, session: game, have, beside = false, log: needsLog = true }) => {
    const { entered, deps } = caller;
    if (!entered.mayEnter(code)) return refused('too-many', { seconds: 60 });
    const room = await deps.rooms.find(code);
    const hash = deps.tokenHash(token);
    const { key, deputy, isSignedIn }: RoomAccess = (room && (await deps.classes?.passFor(room, hash))) ?? {
      key: hash,
    };
    const member = room?.memberWith(key) ?? null;
    if (room === null || member === null) {
      // The membership may be pending: the class has announced it, but the room has not committed it yet.
      const isPending = room !== null && room.members.find(key) !== null;
      return refused(isPending ? 'moved' : 'bad-token');
    }
    const verdict = room.game === null ? null : await deps.verdicts.of(room.game);
    // A caller that disconnected meanwhile must not count as present forever. The token may also have changed.
    const isRevoked = room.memberWith(key) !== member || deputy?.isValid() === false || isSignedIn?.() === false;
    if (!caller.connected || room.gone || isRevoked) return refused('moved');
    room.turnedAway.delete(caller);
    const subscriber = entered.enter(room, member, beside, deputy);
    return (respond) => {
      const answer = (log: RawJson | Refused | null): void => {
        // The room may have been evicted while the log was read.
        if (entered.in(code)?.subscriber !== subscriber) {
          respond(refused('moved'));
          return;
        }
        if (log !== null && !(log instanceof RawJson)) {
          respond(log);
          return;
        }
        const { cursor } = room.presence.presenter;
        const led = cursor !== null && { led: cursor };
        respond(jsonObject({ ok: true, room: room.viewFor(subscriber), log, verdict, ...led }));
      };
      if (needsLog) room.presence.follow(subscriber, game, have, answer);
      else answer(null);
    };
  },

  arrange: inRoom(({ room, subscriber }, { id, command, seen }, caller) => {
    if (command.type === 'leave' && !room.playing) noteGivingUp(caller, room);
    return respondTo((answer) => {
      room.arrange(subscriber.member, id, command, answer, seen);
    });
  }),

  act: inRoom(({ room, subscriber }, { id, command, seen }) => (respond) => {
    const answer = (refusal: Refused | null): void => {
      // Takes the new events right now. Otherwise a later frame would send them a second time.
      respond(refusal ?? new RawJson(`{"ok":true,"log":${room.presence.frameFor(subscriber)?.text ?? 'null'}}`));
    };
    room.act(subscriber.member, id, command, answer, seen);
  }),

  record: inRoom(async ({ room, subscriber }, { session = room.game?.session }, { deps }) => {
    if (session === undefined) return refused('record-closed');
    const { game, instance } = splitInstanceId(session);
    const isLast = game === room.game?.session;
    const isOpen = isLast ? room.viewFor(subscriber).record : mayOpenGame(room.state, subscriber.member, game);
    if (!isOpen) return refused('record-closed');
    const text = await (isLast ? deps.verdicts.finishedRecord(session) : deps.verdicts.record(session));
    if (text === '') return refused(instance === null ? 'session-gone' : 'unknown-session');
    return { ok: true, name: `${room.code}-${session}.jsonl`, text };
  }),

  ending: inRoom(async ({ room: { game, state }, subscriber: { member } }, _: Requests['ending'], { deps }) => {
    const seat = seatOf(state, member);
    if (game === null) return refused('no-game');
    if (seat === null || !isAtClosingQuestions(game.protocol.outline, game.state, seat)) return refused('game-on');
    const ending = await deps.verdicts.ifEnded(game.session);
    if (ending === null) return refused('game-on');
    return { ok: true, ...ending, text: mayGetRecord(state, member) ? ending.text : null };
  }),
} satisfies RoomRequests;

/** A program such as `play` knows only Paxos. At any other game it tells its user, and goes without telling the server why. */
export function noteGivingUp(caller: RoomCaller, { state, turnedAway }: Room): void {
  if (caller.isProgram && state.class === null && 'protocol' in protocolField(state.settings)) turnedAway.add(caller);
}

/** Wraps a handler that requires the caller to have entered the named room, or any room if none is named. */
export function inRoom<Payload extends { readonly room?: string }, Given>(
  serve: (entry: EnteredRoom, payload: Payload, caller: RoomCaller) => Given,
) {
  return (caller: RoomCaller, payload: Payload): Given | Refused => {
    const entry = caller.entered.in(payload.room);
    return entry === null ? refused('not-entered') : serve(entry, payload, caller);
  };
}
