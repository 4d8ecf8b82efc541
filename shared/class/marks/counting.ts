/**
 * Whether a warm-up, a vote or an exit ticket counts for the students who did nothing in it. Only the instructor decides
 * that, by leaving it open or by saying so, because otherwise one student's answer could lower a classmate's mark.
 */
import type { ClassEvent } from '../model/events.ts';
import type { Activity } from '../model/evidence.ts';
import { namedPuzzle, type Plan } from '../model/plan.ts';
import type { ClassState } from '../model/state.ts';
import { currentDiscussion, isWatching, wasRevealed } from '../state/discussion.ts';

/** The class may move on just after something has begun. Whatever is shorter than this counts against nobody. */
export const SHORTEST_ACTIVITY_MS = 45_000;

export interface Counting {
  readonly activity: Activity;
  readonly counts: boolean;
  /** The milliseconds until it counts, unless the class moves on first. Null if waiting changes nothing. */
  readonly countsIn: number | null;
  /** An exit ticket that the instructor hasn't decided on. Until it `counts`, it marks only those who finish it. */
  readonly marksFinishers?: true;
  /** The class has left the exit ticket for the wrap-up. */
  readonly isPast?: true;
}

export function warmUpActivity(plan: Plan): Activity {
  const puzzle = namedPuzzle(plan);
  return puzzle ? `warm-up ${puzzle}` : 'warm-up';
}

/** `since` is null if the activity's time is over or has yet to come, or if it isn't known when the activity began. */
export function currentActivity(
  state: ClassState,
): { readonly activity: Activity; readonly since: number | null } | null {
  const { steps, at, since } = state.plan;
  const kind = steps[at]?.kind;
  if (kind === 'ticket') return { activity: kind, since };
  if (kind === 'end' && state.meeting in state.term.ticketSizes) return { activity: 'ticket', since: null };
  if (kind === 'warm-up') return { activity: warmUpActivity(state.plan), since };
  const vote = currentDiscussion(state);
  if (vote === null) return null;
  return {
    activity: `vote ${vote.number}`,
    since: wasRevealed(vote) || isWatching(state, vote) || since === null ? null : Math.max(since, vote.since ?? 0),
  };
}

/** Null if the students have nothing to take part in, or the meeting has the earlier rule. */
export function countingAt(state: ClassState, now: number): Counting | null {
  const [counted, current] = [state.term.counted?.[state.meeting], currentActivity(state)];
  if (counted === undefined || current === null) return null;
  const { activity, since } = current;
  const decided = counted[activity];
  const known = {
    activity,
    ...(activity === 'ticket' && decided === undefined && { marksFinishers: true as const }),
    ...(state.plan.steps[state.plan.at]?.kind === 'end' && { isPast: true as const }),
  };
  if (decided !== undefined || since === null || state.students.size === 0)
    return { ...known, counts: decided ?? false, countsIn: null };
  const left = since + SHORTEST_ACTIVITY_MS - now;
  return { ...known, counts: left <= 0, countsIn: left > 0 ? left : null };
}

/**
 * The events that end the current activity: `offers` if it counts, and otherwise none. Under the earlier rule, it counts
 * if anybody has taken part.
 */
export function closing(
  state: ClassState,
  now: number,
  anybodyTookPart: boolean,
  offers: readonly ClassEvent[],
): readonly ClassEvent[] {
  const counting = countingAt(state, now);
  if (counting === null) return anybodyTookPart ? offers : [];
  const { activity, counts } = counting;
  return counts ? [{ type: 'activity-counted', meeting: state.meeting, activity, on: true }, ...offers] : [];
}
