/** A debrief is a `discuss` step with moments of past games, which the instructor has included from a recap. */
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { momentsOfStep, type GameMoment } from '../agenda/agenda.ts';
import { discussionsOfStep, isSameMoment } from './open-discussion.ts';
import { findClassGame, scopeOfGame } from '../rooms/games.ts';
import { protocolOfSitting, sittingOf } from '../sittings.ts';
import type { MeetingsState } from '../types.ts';

/** The sitting in which a game, or the game of an instance, was played. Null if it is homework, or has been deleted. */
export function sittingOfGame(state: MeetingsState, session: string): number | null {
  const game = findClassGame(state, splitInstanceId(session).game);
  const scope = game && scopeOfGame(state.marking, game);
  return scope !== null && 'meeting' in scope ? scope.meeting : null;
}

/** The current step's moments, without those of a deleted game, another protocol or another section. */
export function debriefMoments(state: MeetingsState): readonly GameMoment[] {
  const { section } = sittingOf(state);
  return momentsOfStep(state.plan.steps[state.plan.at]).filter(({ session }) => {
    const sitting = sittingOfGame(state, session);
    if (sitting === null) return false;
    const played = sittingOf(state, sitting).section;
    const isSameProtocol = protocolIdOf(protocolOfSitting(state, sitting)) === protocolIdOf(state.settings.room);
    return isSameProtocol && (played === null || section === null || played === section);
  });
}

export function momentsToCome(state: MeetingsState): readonly GameMoment[] {
  const asked = discussionsOfStep(state).flatMap(({ origin }) => origin ?? []);
  return debriefMoments(state).filter((moment) => !asked.some((origin) => isSameMoment(origin, moment)));
}
