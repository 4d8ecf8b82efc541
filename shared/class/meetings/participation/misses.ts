/** Why a student missed an activity. It explains a participation mark, and never changes one. */
import { workIn, type ParticipatedEvent } from '../../evidence/evidence.ts';
import type { Activity, ActivityMiss } from '../../base/activities.ts';
import type { Student } from '../../base/people.ts';
import { currentDiscussion } from '../discussion/open-discussion.ts';
import { ACTIVITY_RULES, openActivity } from '../steps/table.ts';
import type { MeetingsState, StudentCommand } from '../types.ts';

export type MissCause = 'late' | 'offline' | 'partner' | 'idle';

/** An outage explains a miss once it reaches either limit. A reload or a change of access point is shorter. */
const LONG_OUTAGE = { seconds: 30, share: 1 / 4 };

export function missCauseOf({ seconds, offline, partner, late }: ActivityMiss): MissCause {
  if (late) return 'late';
  if (offline > 0 && offline >= Math.min(LONG_OUTAGE.seconds, seconds * LONG_OUTAGE.share)) return 'offline';
  return partner ? 'partner' : 'idle';
}

/** Adds the misses to an event that closes the current warm-up, vote or ticket. `since` is in milliseconds since 1970. */
export function withMisses(
  state: MeetingsState,
  event: ParticipatedEvent,
  missOf: (student: Student, since: number, activity: Activity) => ActivityMiss | null,
): ParticipatedEvent {
  const { activity, since = null } = openActivity(state) ?? {};
  if (event.done || event.misses || event.activity !== activity || since === null) return event;
  const work = workIn(state.portfolio, event.scope);
  // Voters are credited only after this event, so check the votes themselves too.
  const vote = currentDiscussion(state);
  const tookPart = (who: Student): boolean =>
    [work.get(who)?.activities[activity], vote?.first.has(who), vote?.second.has(who)].includes(true);
  const misses = event.who.flatMap((who) => {
    const miss = tookPart(who) ? null : missOf(who, since, activity);
    return miss === null ? [] : [[who, miss] as const];
  });
  return misses.length === 0 ? event : { ...event, misses: Object.fromEntries(misses) };
}

/** The event that flags a miss as `late` after an answer was refused. Null if there is no such miss, or it is already flagged. */
export function lateMissEvent(
  { portfolio, meeting }: MeetingsState,
  student: Student,
  answer: StudentCommand,
): ParticipatedEvent | null {
  const { misses = {} } = workIn(portfolio, { meeting }).get(student) ?? {};
  const activity = ACTIVITY_RULES.flatMap((rules) => rules.answeredBy(answer)).find((one) => one in misses);
  const miss = activity && misses[activity];
  if (activity === undefined || miss === undefined || miss.late) return null;
  return {
    type: 'participated',
    scope: { meeting },
    who: [student],
    activity,
    done: false,
    misses: { [student]: { ...miss, late: true } },
  };
}
