/** Puts moments into an agenda's debrief, and takes them out. */
import { momentsOfStep, type GameMoment, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { isSameMoment } from '#shared/class/meetings/discussion/open-discussion.ts';

export const MINUTES_FOR_EACH = 4;

/** The index of the first debrief that the class hasn't left, if it is at step `at`. -1 if there is none. */
export function debriefIndex(steps: readonly MeetingStep[], at: number): number {
  return steps.findIndex((step, index) => index >= at && momentsOfStep(step).length > 0);
}

export function withMoment(moments: readonly GameMoment[], moment: GameMoment, isIn: boolean): readonly GameMoment[] {
  const { session, seq, seat } = moment;
  const others = moments.filter((one) => !isSameMoment(one, moment));
  return isIn ? [...others, { session, seq, seat }] : others;
}

/** A new debrief comes straight after step `at`, and one without moments is removed. */
export function withDebrief(
  steps: readonly MeetingStep[],
  at: number,
  change: (moments: readonly GameMoment[]) => readonly GameMoment[],
  newId: () => string,
): readonly MeetingStep[] {
  const index = debriefIndex(steps, at);
  const moments = change(momentsOfStep(steps[index]));
  if (moments.length === 0) return steps.filter((_, i) => i !== index);
  const minutes = steps.every((step) => step.minutes === null) ? null : MINUTES_FOR_EACH * moments.length;
  const debrief = { id: newId(), ...steps[index], kind: 'discuss', minutes, moments } as const;
  return index === -1 ? steps.toSpliced(at + 1, 0, debrief) : steps.with(index, debrief);
}
