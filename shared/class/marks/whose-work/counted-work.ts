/** The work behind a student's cell, in the form that the explanations of marks read: that of one pseudonym in one stored scope. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import { workIn } from '../../evidence/evidence.ts';
import type { Scope } from '../../base/activities.ts';
import type { Section } from '../../base/sections.ts';
import type { StudentRecord } from '../../people/records/records.ts';
import { countedHomework } from './homework-work.ts';
import { countedVisit, visitsOf, withPooledWork } from './meeting-work.ts';
import { heldSittings, missedSitting } from '../meeting-column.ts';
import { excuseFor } from '../activities.ts';
import type { MarksState, MarksEvent } from '../types.ts';
import type { OfType } from '../../base/part.ts';

export interface CountedWork {
  /** In this state, `who` has all the student's work that counts. */
  readonly state: MarksState;
  readonly scope: Scope;
  /** Undefined if the student has no work. */
  readonly who: string | undefined;
}

/** For a meeting or a homework of the gradebook, a function from a student to their work. `state` must include shelved work. */
export function countedWorkIn(
  protocols: Outlined,
  state: MarksState,
  scope: Scope,
): (record: StudentRecord, section: Section | null) => CountedWork {
  if ('assignment' in scope)
    return (record) => ({ ...countedHomework(protocols, state, scope.assignment, record), scope });
  const sittings = heldSittings(protocols, state).filter(({ meeting }) => meeting === scope.meeting);
  return (record, section) => {
    const visit = countedVisit(state, sittings, record);
    if (visit === undefined) {
      // If no sitting counts yet, the next one is empty, and so reveals no questions.
      const meeting = state.sittings ? (missedSitting(sittings, section)?.number ?? state.meeting + 1) : scope.meeting;
      return { state, scope: { meeting }, who: undefined };
    }
    const {
      who,
      pooled,
      sitting: { number: sitting },
    } = visit;
    return {
      state: pooled ? withPooledWork(state, { sitting, who, pooled }, record.pseudonyms) : state,
      scope: { meeting: sitting },
      who,
    };
  };
}

/**
 * The events that give or withdraw an excuse, for each of the student's pseudonyms that has missed the activity. Null unless the
 * student has missed it. `state` must include the meeting's shelved work.
 */
export function excusesFor(
  protocols: Outlined,
  state: MarksState,
  record: StudentRecord,
  { meeting, activity, on }: Pick<OfType<MarksEvent, 'excused'>, 'meeting' | 'activity' | 'on'>,
): readonly OfType<MarksEvent, 'excused'>[] | null {
  const sittings = heldSittings(protocols, state).filter((one) => one.meeting === meeting);
  if (countedVisit(state, sittings, record)?.pooled?.activities[activity] === true) return null;
  const events = visitsOf(sittings, record).flatMap(
    ({ who, sitting }) => excuseFor(state, { meeting: sitting.number, who, activity, on }) ?? [],
  );
  const isNew = ({ meeting: sitting, who }: OfType<MarksEvent, 'excused'>): boolean =>
    (workIn(state.portfolio, { meeting: sitting }).get(who)?.excused?.[activity] ?? false) !== on;
  return events.length === 0 ? null : events.filter(isNew);
}
