/** A week is a meeting with the homework that follows it. Week 0 has the homework from before the first meeting. */
import { memo } from '../../base/collections.ts';
import type { Scope } from '../../base/activities.ts';
import { assignmentIn } from '../../homework/assignments.ts';
import { attemptsAt, worksheetsAt } from '../../homework/attempts.ts';
import { meetingSummaries, positionIn } from '../../meetings/meeting-list.ts';
import type { MarksState } from '../types.ts';

export interface Week {
  readonly meeting: number;
  /** The assignments that follow it, and those that follow later meetings. */
  readonly homework: readonly number[];
  readonly later: readonly number[];
}

const FOLLOWED = memo<readonly number[]>();
const WEEKS = memo<Map<number, Week>>();

/** A meeting and its homework have the same week, and so the same standings. It stays the same object while it is unchanged. */
export function weekOf(state: MarksState, scope: Scope): Week {
  const { assignments, worksheets, attempts, term, sittings, topics, upcoming } = state;
  const followed = FOLLOWED([assignments, worksheets, attempts, term, sittings, topics, upcoming], () =>
    meetingsFollowed(state),
  );
  const meeting = 'meeting' in scope ? scope.meeting : (followed[scope.assignment - 1] ?? 0);
  const weeks = WEEKS([assignments, followed.join()], () => new Map());
  const following = (isWanted: (other: number) => boolean): readonly number[] =>
    followed.flatMap((other, i) => (assignments[i]?.gone !== true && isWanted(other) ? [i + 1] : []));
  const week = weeks.get(meeting) ?? {
    meeting,
    homework: following((other) => other === meeting),
    later: following((other) => other > meeting),
  };
  weeks.set(meeting, week);
  return week;
}

/** The meeting that each homework follows: the one that it is filed under, or else the last before work on it began. */
function meetingsFollowed(state: MarksState): readonly number[] {
  const meetings = meetingSummaries(state);
  return state.assignments.map((_, i) => {
    const filed = positionIn(meetings, assignmentIn(state, i + 1)?.meeting);
    if (filed > 0) return filed;
    const at = (worksheetsAt(state, i + 1)[0] ?? attemptsAt(state, i + 1)[0])?.at ?? Infinity;
    return meetings.findLastIndex(({ began }) => began !== null && began <= at) + 1;
  });
}

export function scopesOfWeek({ meeting, homework }: Week): readonly Scope[] {
  return [{ meeting }, ...homework.map((assignment) => ({ assignment }))];
}
