/** Who is shown a debrief: everyone in a class, or in one room. */
import { findGame } from '../../shared/class/state.ts';
import { INSTRUCTOR } from '../../shared/host/class/class-presence.ts';
import type { DebriefSubscriber, Presenter } from '../../shared/host/base/debrief-presenter.ts';
import { questionResults } from '../../shared/host/class/question-results.ts';
import type { DebriefAsk } from '../../shared/wire/debrief.ts';
import { refused, type Refused } from '../../shared/wire/refusal.ts';
import type { SocketDeps } from './deps.ts';
import type { RoomPlace } from '../../shared/host/requests/entered-rooms.ts';
import type { ClassPlace, Session } from './session.ts';

/** The audience, as one of those who are in it has to do with it. */
export interface DebriefAccess {
  readonly presenter: Presenter;
  readonly subscriber: DebriefSubscriber;
  /** A pseudonym. */
  readonly who: string;
  /** Null for whoever may lead. */
  readonly mayNotLead: Refused | null;
  /** Why this game cannot be shown, or null. */
  readonly whyNotShown: (session: string) => Promise<Refused | null>;
  readonly readRecord: (session: string) => Promise<string>;
  /** What was asked in it, as far as this one may see. */
  readonly questions: (session: string) => Promise<readonly DebriefAsk[]>;
}

/** Of the class, unless a room is named, or this socket is in no class. Null for whoever has entered neither. */
export function debriefAccessOf(session: Session, room: string | undefined): DebriefAccess | null {
  if (room === undefined && session.class !== null) return accessInClass(session.class, session.deps);
  const place = session.places.in(room);
  return place && accessInRoom(place, session.deps);
}

/** The game that was played in it last is shown, by its host. */
function accessInRoom({ room, subscriber }: RoomPlace, { classes, verdicts }: SocketDeps): DebriefAccess {
  const { member } = subscriber;
  const hosts = member === room.state.host;
  return {
    presenter: room.presence.presenter,
    subscriber,
    who: member,
    mayNotLead: hosts ? null : refused('not-host'),
    whyNotShown: (session) => {
      const { game, state } = room;
      if (game?.session !== session) return Promise.resolve(refused('unknown-session'));
      return Promise.resolve(state.phase === 'over' ? null : refused('game-on'));
    },
    readRecord: (session) => verdicts.record(session),
    questions: async (session) => {
      const code = room.state.class;
      const classroom = code === null ? null : await classes.find(code);
      return classroom === null ? [] : questionResults(classroom.state, session, hosts);
    },
  };
}

/** Any game of the class that is over is shown, by its instructor. */
function accessInClass({ classroom, subscriber }: ClassPlace, { verdicts }: SocketDeps): DebriefAccess {
  const { who } = subscriber;
  const teaches = who === INSTRUCTOR;
  return {
    presenter: classroom.presence.presenter,
    subscriber,
    who,
    mayNotLead: teaches ? null : refused('not-instructor'),
    whyNotShown: async (session) => {
      if (findGame(classroom.state, session) === null) return refused('unknown-session');
      return (await verdicts.isOver(session)) ? null : refused('game-on');
    },
    readRecord: (session) => verdicts.record(session),
    questions: (session) => Promise.resolve(questionResults(classroom.state, session, teaches)),
  };
}
