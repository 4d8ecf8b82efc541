/** Handlers for a debrief that a presenter leads. Members of the class or room send these requests. */
import { gamePutRight, isAnswerSecret } from '#shared/class/meetings/discussion/open-discussion.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import type { DebriefSubscriber, DebriefPresenter } from '#shared/host/base/debrief-presenter.ts';
import { INSTRUCTOR } from '#shared/host/class/base/presence.ts';
import type { EnteredRoom } from '#shared/host/requests/entered-rooms.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { SocketDeps } from '../deps.ts';
import type { Handlers, Caller, EnteredClass } from '../caller.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';

export interface DebriefAccess {
  readonly presenter: DebriefPresenter;
  readonly subscriber: DebriefSubscriber;
  /** A pseudonym. */
  readonly who: string;
  /** Null if this member may lead. */
  readonly mayNotLead: Refused | null;
  /** Why this game cannot be shown, or null. */
  readonly whyNotShown: (session: string) => Promise<Refused | null>;
  /** The game that the class is being shown put right, or null. */
  readonly putRight: string | null;
  readonly readRecord: (session: string) => Promise<string>;
}

export const DEBRIEF_HANDLERS = {
  lead: inAudience(async (audience, { cursor }) => {
    const refusal = await moveCursor(audience, cursor);
    return refusal ?? { ok: true, ...audience.presenter.followers };
  }),

  follow: inAudience(({ presenter, subscriber, who, mayNotLead }, { stance }) => {
    if (presenter.cursor === null) return refused('not-led');
    if (mayNotLead !== null) presenter.follow(subscriber, who, stance);
    return { ok: true };
  }),

  debrief: inAudience(async ({ presenter, putRight, readRecord }, request) => {
    const session = request.putRight ? putRight : (presenter.cursor?.session ?? null);
    if (session === null) return refused('not-led');
    return { ok: true, session, text: await presenter.record(session, readRecord) };
  }),
} satisfies Partial<Handlers>;

/** The audience is the socket's class, unless a room is named or the socket is in no class. */
function inAudience<Payload extends { readonly room?: string }, Given>(
  serve: (audience: DebriefAccess, payload: Payload) => Given,
) {
  return (caller: Caller, payload: Payload): Given | Refused => {
    const { deps, entered, class: inClass } = caller;
    if (payload.room === undefined && inClass !== null) return serve(accessInClass(inClass, deps), payload);
    const entry = entered.in(payload.room);
    return entry === null ? refused('not-entered') : serve(accessInRoom(entry, deps), payload);
  };
}

/** A null cursor ends the debrief. Of two moves, the later request wins, however long the game lookups take. */
export async function moveCursor(
  { presenter, subscriber, mayNotLead, whyNotShown }: DebriefAccess,
  cursor: Requests['lead']['cursor'],
): Promise<Refused | null> {
  if (mayNotLead !== null) return mayNotLead;
  const turn = presenter.turn();
  if (cursor === null) {
    presenter.stop(turn);
    return null;
  }
  // The game already being shown is over and stays over, so it needs no new check.
  const refusal = cursor.session === presenter.cursor?.session ? null : await whyNotShown(cursor.session);
  if (refusal === null) presenter.move(cursor, subscriber, turn);
  return refusal;
}

/** In a room, the host can present the last game. */
function accessInRoom({ room, subscriber }: EnteredRoom, { verdicts }: SocketDeps): DebriefAccess {
  const { member } = subscriber;
  const hosts = member === room.state.host;
  return {
    presenter: room.presence.presenter,
    subscriber,
    who: member,
    mayNotLead: hosts ? null : refused('not-host'),
    whyNotShown: async (session) => {
      const { game, state } = room;
      if (game?.session !== splitInstanceId(session).game) return refused('unknown-session');
      if (state.phase !== 'over') return refused('game-on');
      return (await verdicts.lacksInstance(session)) ? refused('unknown-session') : null;
    },
    putRight: null,
    readRecord: (session) => verdicts.record(session),
  };
}

/** In a class, the instructor can present any finished game. */
function accessInClass({ classroom, subscriber }: EnteredClass, { verdicts }: SocketDeps): DebriefAccess {
  const { who } = subscriber;
  const teaches = who === INSTRUCTOR;
  return {
    presenter: classroom.presence.presenter,
    subscriber,
    who,
    mayNotLead: teaches ? null : refused('not-instructor'),
    whyNotShown: async (session) => {
      const played = findClassGame(classroom.state, splitInstanceId(session).game);
      if (played === null || (await verdicts.lacksInstance(session))) return refused('unknown-session');
      if (!(await verdicts.isOver(session))) return refused('game-on');
      return isAnswerSecret(classroom.decided) ? refused('answer-hidden') : null;
    },
    putRight: gamePutRight(classroom.state),
    readRecord: (session) => verdicts.record(session),
  };
}
