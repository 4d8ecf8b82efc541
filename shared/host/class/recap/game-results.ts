/** Counts how each meeting's games ended, for one member of the teaching team. */
import { grouped } from '#shared/class/base/collections.ts';
import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';
import { scopeOfGame } from '#shared/class/meetings/rooms/games.ts';
import { sittingOf } from '#shared/class/meetings/sittings.ts';
import type { Teacher } from '#shared/class/people/team.ts';
import type { GameResult } from '#shared/class/meetings/rooms/game-result.ts';
import type { RecapState } from '#shared/class/recap/types.ts';
import type { GameResultsView } from '#shared/wire/recap-view.ts';
import type { TeamAccess } from '../meetings/team-access.ts';
import type { Recaps } from './recaps.ts';

interface ViewedClass {
  readonly state: RecapState;
  readonly access: TeamAccess;
  readonly recaps: Recaps;
}

/** A sitting is left out until its wrap-up, because judging its games as they end would hold up those that are on. */
export async function gameResultsView(
  { state, access, recaps }: ViewedClass,
  teacher: Teacher,
): Promise<GameResultsView> {
  const last = currentTraits(state.agenda).isWrapUp ? state.sitting : state.sitting - 1;
  const seen = state.games.filter(({ gone, room }) => !gone && access.seesGamesIn(teacher, room));
  const latestFirst = grouped(seen.toReversed(), (game) => {
    const scope = scopeOfGame(state.gradebook, game);
    return 'meeting' in scope && scope.meeting <= last ? [scope.meeting] : [];
  });
  const sessions = new Map([...latestFirst].map(([sitting, games]) => [sitting, games.map(({ session }) => session)]));
  const found = await recaps.results(sessions);
  const meetings: Record<number, Record<GameResult, number>> = {};
  for (const [sitting, results] of found) {
    const counts = (meetings[sittingOf(state, sitting).meeting] ??= { agreed: 0, failed: 0, broken: 0 });
    for (const result of sessions.get(sitting)?.flatMap((session) => results.get(session) ?? []) ?? [])
      counts[result] += 1;
  }
  return { meetings, ...(found.size < sessions.size && { partial: true }) };
}
