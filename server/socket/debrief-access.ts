/** Access to a debrief. The audience is everyone in a class, or everyone in one room. */
import { isAnswerSecret } from '../../shared/class/state/discussion.ts';
import { findGame } from '../../shared/class/state/games.ts';
import { INSTRUCTOR } from '../../shared/host/class/class-presence.ts';
import type { DebriefSubscriber, Presenter } from '../../shared/host/base/debrief-presenter.ts';
import { questionResults } from '../../shared/compat/poll/question-results.ts';
import type { DebriefAsk } from '../../shared/wire/debrief.ts';
import { refused, type Refused } from '../../shared/wire/refusal.ts';
import type { SocketDeps } from './deps.ts';
import type { RoomPlace } from '../../shared/host/requests/entered-rooms.ts';
import type { ClassPlace, Session } from './session.ts';

/** One audience member's access to the debrief. */
export interface DebriefAccess {
  readonly presenter: Presenter;
  readonly subscriber: DebriefSubscriber;
  /** A pseudonym. */
  readonly who: string;
  /** Null if this member may lead. */
  readonly mayNotLead: Refused | null;
  /** Why this game cannot be shown, or null. */
  readonly whyNotShown: (session: string) => Promise<Refused | null>;
  readonly readRecord: (session: string) => Promise<string>;
  /** The questions asked in the game, as far as this member may see them. */
  readonly questions: (session: string) => Promise<readonly DebriefAsk[]>;
}

/** Uses the class, unless a room is named or the socket is in no class. Null if the socket has entered neither. */
export function debriefAccessOf(session: Session, room: string | undefined): DebriefAccess | null {
  if (room === undefined && session.class !== null) return accessInClass(session.class, session.deps);
  const place = session.places.in(room);
  return place && accessInRoom(place, session.deps);
}

/** In a room, the host can present the last game. */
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

/** In a class, the instructor can present any finished game. */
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
      if (!(await verdicts.isOver(session))) return refused('game-on');
      return isAnswerSecret(classroom.decided) ? refused('answer-hidden') : null;
    },
    readRecord: (session) => verdicts.record(session),
    questions: (session) => Promise.resolve(questionResults(classroom.state, session, teaches)),
  };
}
