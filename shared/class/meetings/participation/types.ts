/** The fields, commands and events that say who has taken part in a sitting, and what counts. */
import type { ParticipatedEvent, ActivityCounted } from '../../evidence/evidence.ts';
import type { Activity } from '../../base/activities.ts';
import type { Student } from '../../base/people.ts';
import type { SchemeField } from '../../evidence/mark-pair.ts';

export interface ParticipationDeclaration {
  state: {
    /** Who took part in this sitting's games. The portfolio has these only while their activity counts. */
    readonly turnout?: readonly ParticipatedEvent[] | undefined;
    /** The activities that this sitting has left, each with the students who were expected at it. */
    readonly closed?: ReadonlyMap<Activity, readonly Student[]> | undefined;
  };
  /** Says whether the current activity counts, or an earlier one of this sitting. */
  commands: { readonly type: 'count-activity'; readonly activity: string; readonly on: boolean };
  events:
    /** The class has left an activity, at which it expected these students. */
    | { readonly type: 'activity-closed'; readonly activity: Activity; readonly who: readonly Student[] }
    | { readonly type: 'counting-begun' }
    | (SchemeField & { readonly type: 'scheme-set' })
    | { readonly type: 'tickets-graded'; readonly from: number }
    | ActivityCounted
    | ParticipatedEvent;
}
