/** Which puzzles a sitting had, and the students' solutions to them. */
import type { Outline, Outlined } from '#shared/engine/game/outline.ts';
import { protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';
import { classPuzzlesOf, type PuzzleId } from '#shared/learning/puzzles/puzzles.ts';
import { namedPuzzle } from '../agenda/agenda.ts';
import { protocolOfSitting, sittingOf } from '../sittings.ts';
import type { MeetingsState } from '../types.ts';

/** Unless a step names one, each meeting on a protocol has that protocol's next puzzle. */
export function defaultPuzzle(outline: Outline, state: MeetingsState, sitting = state.meeting): PuzzleId | undefined {
  const puzzles = classPuzzlesOf(outline);
  const before = state.term.ended.slice(0, sitting - 1);
  const subjects = new Map(before.map((one, i) => [sittingOf(state, i + 1).meeting, protocolIdOf(one)]));
  const earlier = [...subjects].filter(
    ([meeting, id]) => meeting < sittingOf(state, sitting).meeting && id === outline.id,
  );
  return puzzles[earlier.length % puzzles.length];
}

export function stepPuzzleOf(outline: Outline, state: MeetingsState, at = state.plan.at): PuzzleId {
  const puzzle = namedPuzzle({ ...state.plan, at }) ?? defaultPuzzle(outline, state);
  if (puzzle === undefined) throw new RangeError(`${outline.id} has no puzzle for a warm-up`);
  return puzzle;
}

/** Undefined unless the activity is a warm-up. */
export function activityPuzzleOf(
  protocols: Outlined,
  state: MeetingsState,
  sitting: number,
  activity: string,
): PuzzleId | undefined {
  const [kind, named] = activity.split(' ');
  if (kind !== 'warm-up') return undefined;
  const { outline } = protocolIn(protocols, protocolOfSitting(state, sitting));
  return named ?? defaultPuzzle(outline, state, sitting);
}
