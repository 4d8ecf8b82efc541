/** Puts moments into an agenda's debrief, and takes them out. */
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { momentsOfStep, type Agenda, type GameMoment, type MeetingStep } from '../agenda/agenda.ts';
import { borrowTime, withoutStep } from '../agenda/borrowed-time.ts';
import { shownAgenda, shownSteps } from '../agenda/shown-agenda.ts';
import { sittingOf } from '../sittings.ts';
import type { MeetingsEvent, MeetingsState } from '../types.ts';
import { isSameMoment } from './open-discussion.ts';

/** How far the class has got in an agenda. */
export type Progress = Pick<Agenda, 'at' | 'finished'>;

export const NOT_BEGUN: Progress = { at: 0, finished: [] };

/** The index of the debrief that the class is at, or else of the first that it has yet to hold. -1 if there is none. */
export function debriefIndex(steps: readonly MeetingStep[], { at, finished }: Progress): number {
  return steps.findIndex(
    (step, index) =>
      momentsOfStep(step).length > 0 && (index === at || (index > at && !finished.includes(step.id ?? ''))),
  );
}

export function withMoment(moments: readonly GameMoment[], moment: GameMoment, isIn: boolean): readonly GameMoment[] {
  const { session, seq, seat } = moment;
  const others = moments.filter((one) => !isSameMoment(one, moment));
  return isIn ? [...others, { session, seq, seat }] : others;
}

/** A new debrief comes straight after the current step. */
export function withDebrief(
  steps: readonly MeetingStep[],
  progress: Progress,
  change: (moments: readonly GameMoment[]) => readonly GameMoment[],
  newId: () => string,
): readonly MeetingStep[] {
  const { at } = progress;
  const index = debriefIndex(steps, progress);
  const moments = change(momentsOfStep(steps[index]));
  if (index !== -1) return withMomentsAt(steps, index, at, moments);
  const added = steps.toSpliced(at + 1, 0, { id: newId(), kind: 'discuss', minutes: null });
  return withMomentsAt(added, at + 1, at, moments);
}

/** The debrief at `index` borrows its time afresh, from the steps after step `at`. Without moments, it is removed. */
function withMomentsAt(
  steps: readonly MeetingStep[],
  index: number,
  at: number,
  moments: readonly GameMoment[],
): readonly MeetingStep[] {
  const others = withoutStep(steps, index);
  if (moments.length === 0) return others;
  const { steps: shortened, minutes, borrowed } = borrowTime(others, index > at ? at : index - 1, moments.length);
  return shortened.toSpliced(index, 0, { ...steps[index], kind: 'discuss', minutes, moments, borrowed });
}

/** The events that take these games' moments out of every meeting's debriefs. */
export function dropMomentsOf(state: MeetingsState, sessions: readonly string[]): readonly MeetingsEvent[] {
  const { upcoming = [], pastAgendas = [] } = state;
  const agenda = shownAgenda(state.agenda);
  const edited = (before: readonly MeetingStep[], at: number): readonly (readonly MeetingStep[])[] => {
    const steps = withoutGames(before, at, sessions);
    return steps === before ? [] : [steps];
  };
  return [
    ...edited(agenda.steps, agenda.at).map((steps): MeetingsEvent => {
      const step = steps.findIndex(({ id }) => id === agenda.steps[agenda.at]?.id);
      return { type: 'planned', steps, step };
    }),
    // Another section may yet hold a past meeting.
    ...[...pastAgendas]
      .filter(([meeting]) => meeting !== sittingOf(state).meeting)
      .flatMap(([meeting, before]) =>
        edited(shownSteps(before), 0).map((steps): MeetingsEvent => ({ type: 'meeting-revised', meeting, steps })),
      ),
    ...upcoming.flatMap((meeting) =>
      edited(meeting.steps, 0).map((steps): MeetingsEvent => ({ type: 'meeting-prepared', ...meeting, steps })),
    ),
  ];
}

/** The step that the class is at can't be removed, so it keeps its last moments, which its shortlist passes over. */
function withoutGames(before: readonly MeetingStep[], at: number, sessions: readonly string[]): readonly MeetingStep[] {
  return before.reduceRight((steps, step, index) => {
    const moments = momentsOfStep(step);
    const left = moments.filter(({ session }) => !sessions.includes(splitInstanceId(session).game));
    const stays = left.length === moments.length || (left.length === 0 && index === at);
    return stays ? steps : withMomentsAt(steps, index, at, left);
  }, before);
}
