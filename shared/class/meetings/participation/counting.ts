/**
 * Whether a warm-up, a vote or an exit ticket counts for the students who did nothing in it. Only the instructor decides
 * that, by leaving it open or by saying so, because otherwise one student's answer could lower a classmate's mark.
 */
import { scopeKey } from '../../evidence/evidence.ts';
import type { Activity } from '../../base/activities.ts';
import type { Student } from '../../base/people.ts';
import { timeSince } from '../sittings.ts';
import { isGame } from './turnout.ts';
import { currentTraits } from '../agenda/step-traits.ts';
import type { MeetingsState, MeetingsEvent } from '../types.ts';

/** An activity shorter than this counts against nobody, because the class may move on just after it has begun. */
export const SHORTEST_ACTIVITY_MS = 45_000;

export interface CountingStatus {
  readonly activity: Activity;
  readonly counts: boolean;
  /** The milliseconds until the activity counts, unless the class moves on first. Null if waiting changes nothing. */
  readonly countsIn: number | null;
  /** An exit ticket that the instructor hasn't decided on. Until it `counts`, it marks only those who finish it. */
  readonly marksFinishers?: true;
  /** The class has left the exit ticket for the wrap-up. */
  readonly isPast?: true;
}

export interface OpenActivity {
  readonly activity: Activity;
  /** When it began, in milliseconds since 1970. Null if its time is over or has yet to come, or if the start is unknown. */
  readonly since: number | null;
}

/** Whether the current activity counts. Null if there is none, or the meeting uses the legacy rule (see `closeActivity`). */
export function countingStatusOf(
  state: MeetingsState,
  current: OpenActivity | null,
  now: number,
): CountingStatus | null {
  const counted = state.term.counted?.[state.meeting];
  if (counted === undefined || current === null) return null;
  const { activity, since } = current;
  const decided = counted[activity];
  const known = {
    activity,
    ...(activity === 'ticket' && decided === undefined && { marksFinishers: true as const }),
    ...(currentTraits(state.plan).ticket === 'finishing' && { isPast: true as const }),
  };
  if (decided !== undefined || since === null || state.students.size === 0)
    return { ...known, counts: decided ?? false, countsIn: null };
  const left = SHORTEST_ACTIVITY_MS - timeSince(state, since, now);
  return { ...known, counts: left <= 0, countsIn: left > 0 ? left : null };
}

/**
 * Whether the games that are activities of their own count, such as nights and lessons. Null if the sitting has none. The first
 * to be marked makes them count unless it was cut short, so a game that is still running is expected to.
 */
export function gamesCountingStatus(state: MeetingsState): CountingStatus | null {
  const { term, meeting, played, marking, turnout = [] } = state;
  const counted = term.counted?.[meeting];
  if (counted === undefined) return null;
  const isPending = played.some(({ session, activity }) => {
    const game = marking.games.get(session);
    return activity === undefined && game?.marked === false && scopeKey(game.scope) === scopeKey({ meeting });
  });
  const hasGames = isPending || counted.game !== undefined || turnout.some(({ activity }) => isGame(activity));
  return hasGames ? { activity: 'game', counts: counted.game ?? isPending, countsIn: null } : null;
}

/**
 * The events that close the current activity, at which the students `who` were expected. They include `offers` only if
 * the activity counts. Under the legacy rule, it counts if anybody has taken part.
 */
export function closeActivity(
  state: MeetingsState,
  current: OpenActivity | null,
  now: number,
  { who, anybodyTookPart }: { readonly who: readonly Student[]; readonly anybodyTookPart: boolean },
  offers: readonly MeetingsEvent[],
): readonly MeetingsEvent[] {
  const counting = countingStatusOf(state, current, now);
  if (current === null || counting === null) return anybodyTookPart ? offers : [];
  const { activity, counts } = counting;
  // Briefly revisiting a step must not count against students who arrived after its first visit.
  const isPassing = state.closed?.has(activity) === true && !hasLastedEnough(state, current, now);
  return [
    ...(isPassing ? [] : [{ type: 'activity-closed', activity, who } as const]),
    ...(counts ? [{ type: 'activity-counted', meeting: state.meeting, activity, on: true } as const, ...offers] : []),
  ];
}

export function hasLastedEnough(state: MeetingsState, { since }: Pick<OpenActivity, 'since'>, now: number): boolean {
  return since !== null && timeSince(state, since, now) >= SHORTEST_ACTIVITY_MS;
}

export function offerActivity(
  { meeting }: MeetingsState,
  activity: Activity,
  who: readonly Student[],
): readonly MeetingsEvent[] {
  return [{ type: 'participated', scope: { meeting }, who, activity, done: false }];
}
