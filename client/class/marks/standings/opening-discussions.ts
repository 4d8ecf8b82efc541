/** The discussions with which a meeting picks up what the class still needs. */
import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { borrowTime } from '#shared/class/meetings/agenda/borrowed-time.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';

const MAX_OPENERS = 2;

/** The weakest concepts that the agenda doesn't discuss yet. `weakest` is worst first. */
export function conceptsToOpenWith(steps: readonly MeetingStep[], weakest: readonly Concept[]): readonly Concept[] {
  const discussed = steps.flatMap((step) => (step.kind === 'discuss' && step.concept) || []);
  return weakest.slice(0, MAX_OPENERS).filter((concept) => !discussed.includes(concept));
}

/** The discussions come straight after the arrival. The meeting keeps its length. */
export function withOpeningDiscussions(
  steps: readonly MeetingStep[],
  concepts: readonly Concept[],
  newId: () => string,
): readonly MeetingStep[] {
  return concepts.reduce((before, concept, at) => {
    const { steps: others, minutes } = borrowTime(before, at, 1);
    return others.toSpliced(at + 1, 0, { id: newId(), kind: 'discuss', minutes, concept });
  }, steps);
}
