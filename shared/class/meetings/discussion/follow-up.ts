/** Picks the question for the vote after a puzzle, so that anyone who still holds the misconception it refuted answers wrongly. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { conceptOfMisconception, type Concept, type Misconception } from '#shared/learning/questions/concepts.ts';
import { generateQuestion, type Question } from '#shared/learning/questions/question.ts';
import type { ClassProtocol } from '../../base/protocol.ts';
import { traitsOf } from '../agenda/step-traits.ts';
import { stepPuzzleOf } from '../puzzles/puzzle-work.ts';
import type { MeetingsState } from '../types.ts';

const MAX_DRAWS = 200;

/** What the last puzzle refuted, unless the agenda has had games or another discussion since. */
export function refutedBefore(
  outline: Outline,
  state: MeetingsState,
  index = state.plan.at,
): Misconception | undefined {
  const earlier = state.plan.steps.slice(0, index);
  const at = earlier
    .map(traitsOf)
    .findLastIndex(({ hasPuzzle, votes, games }) => hasPuzzle || votes === 'shortlist' || games !== null);
  return traitsOf(earlier[at]).hasPuzzle ? outline.refutes?.[stepPuzzleOf(outline, state, at)] : undefined;
}

/** The concepts of the votes after later puzzles. An extra question now shouldn't give those puzzles away. */
export function conceptsToCome(protocol: ClassProtocol, state: MeetingsState): readonly Concept[] {
  const { steps, at } = state.plan;
  return steps
    .flatMap((step, i) =>
      i > at && traitsOf(step).votes === 'shortlist' ? (refutedBefore(protocol.outline, state, i) ?? []) : [],
    )
    .map((belief) => conceptOfMisconception([protocol], belief));
}

/** Draws questions until the misconception leads to a wrong option. It only chooses a seed, so the generators need no change. */
export function questionAgainst(
  protocol: ClassProtocol,
  belief: Misconception,
  seedFor: (name: string) => string,
): Question | undefined {
  const concept = conceptOfMisconception([protocol], belief);
  const seed = seedFor(concept);
  for (let draw = 0; draw < MAX_DRAWS; draw += 1) {
    const question = generateQuestion([protocol], concept, draw === 0 ? seed : `${seed} ${draw}`);
    if (Object.values(question.explanation.misconceptions).includes(belief)) return question;
  }
  return undefined;
}
