/** The discussions with which a meeting picks up what the class still needs. */
import { minutesOf, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';

const MAX_OPENERS = 2;
/** An opener takes a tenth of the meeting, within these bounds. */
const MINUTES = { least: 2, most: 4 };

/** The weakest concepts that the agenda doesn't discuss yet. `weakest` is worst first. */
export function conceptsToOpenWith(steps: readonly MeetingStep[], weakest: readonly Concept[]): readonly Concept[] {
  const discussed = steps.flatMap((step) => (step.kind === 'discuss' && step.concept) || []);
  return weakest.slice(0, MAX_OPENERS).filter((concept) => !discussed.includes(concept));
}

/** The discussions come straight after the arrival. The meeting keeps its length, so their time comes from its longest steps. */
export function withOpeningDiscussions(
  steps: readonly MeetingStep[],
  concepts: readonly Concept[],
  newId: () => string,
): readonly MeetingStep[] {
  const length = minutesOf(steps);
  const minutes = length === 0 ? null : Math.max(MINUTES.least, Math.min(MINUTES.most, Math.round(length / 10)));
  const openers = concepts.map((concept): MeetingStep => ({ id: newId(), kind: 'discuss', minutes, concept }));
  let others = steps;
  for (let left = minutesOf(openers); left > 0; left -= 1) others = shortenedByAMinute(others);
  return others.toSpliced(1, 0, ...openers);
}

/** The exit ticket is left alone, because its minutes set its number of questions. */
function shortenedByAMinute(steps: readonly MeetingStep[]): readonly MeetingStep[] {
  const spare = steps.map((step) => (traitsOf(step).ticket === 'open' ? 0 : (step.minutes ?? 0)));
  const most = Math.max(...spare);
  return steps.map((step, at) => (most > 1 && at === spare.indexOf(most) ? { ...step, minutes: most - 1 } : step));
}
