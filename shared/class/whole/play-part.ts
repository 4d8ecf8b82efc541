/** A game begins, in a meeting's room or as an attempt at homework, and waits to be marked. */
import type { WholePart, PlayDeclaration, ClassState } from './types.ts';
import { done, refuse } from '../base/decision.ts';
import { adoptTickets } from '../meetings/participation/marking-rules.ts';
import { withAttempt } from '../homework/attempts.ts';
import { withGame } from '../evidence/portfolio.ts';
import type { Scope } from '../base/activities.ts';
import type { ClassGameEntry } from '../meetings/rooms/types.ts';
import { rulesOf } from '../meetings/steps/table.ts';
import { agendaStepAt, gamesAt } from '../meetings/agenda/agenda.ts';
import { playActivity } from '../meetings/participation/turnout.ts';

export const playPart: WholePart<PlayDeclaration> = {
  internalCommands: {
    play(state, command) {
      if (state.expired.has(command.session)) return done();
      if (state.games.findLast(({ session }) => session === command.session)) return done();
      return state.rooms.includes(command.room) || state.attempts.has(command.room)
        ? done(...adoptTickets(state), { ...command, type: 'played', scope: scopeOfRoom(state, command.room) })
        : refuse('not-in-class');
    },
  },
  events: {
    played(state, { room, session, scope, at = null, lesson = null }) {
      const assignment = state.attempts.get(room)?.assignment;
      const of = assignment === undefined ? placeInMeeting(state, room) : { assignment };
      return {
        games: state.games.concat({ round: state.round, room, session, at, lesson, gone: false, ...of }),
        attempts: withAttempt(state, room, { session }),
        ...(scope && { gradebook: withGame(state.gradebook, session, scope, false) }),
      };
    },
  },
};

function scopeOfRoom({ attempts, sitting }: ClassState, room: string): Scope {
  const assignment = attempts.get(room)?.assignment;
  return assignment === undefined ? { meeting: sitting } : { assignment };
}

/** The room number and label to store with a game. Rooms close with their meeting, so these can't be looked up later. */
function placeInMeeting(state: ClassState, room: string): Partial<ClassGameEntry> {
  const { rooms, agenda, games } = state;
  if (!rooms.includes(room)) return {};
  const label = rulesOf(agendaStepAt(agenda, gamesAt(agenda))).games?.label?.(state, room);
  const gameNumber = (games.findLast((game) => game.room === room && game.gameNumber)?.gameNumber ?? 0) + 1;
  const activity = playActivity(agenda);
  return { roomNumber: rooms.indexOf(room) + 1, ...(label ?? { gameNumber }), ...(activity && { activity }) };
}
