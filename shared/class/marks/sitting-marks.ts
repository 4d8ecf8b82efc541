/** Combines a meeting's sittings into one gradebook column: which sitting counts for a student, and who has yet to meet. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { Scope } from '../model/evidence.ts';
import type { SittingResult } from '../model/marks.ts';
import type { Section, Sitting } from '../model/sections.ts';
import type { ClassState } from '../model/class.ts';
import { hasFinalTicket, sittingOf } from '../state/sittings.ts';
import { hasTicketAnswers, withoutRepeats } from '../students/claims.ts';
import { recordOf, type Register, type StudentRecord } from '../students/records.ts';
import { sectionOf } from '../students/sections.ts';
import { sittingResultsOf } from './scope-marks.ts';
import { currentTraits } from '../model/step-traits.ts';

export interface HeldSitting extends SittingResult, Sitting {
  readonly number: number;
  /** It is too late to attend this sitting. */
  readonly isOver: boolean;
  /** Something in it counts for everyone, so a student without marks was absent. */
  readonly isRequired: boolean;
}

export function heldSittings(protocols: Outlined, state: ClassState): readonly HeldSitting[] {
  const isAtEnd = currentTraits(state.plan).isWrapUp;
  return sittingResultsOf(protocols, state).flatMap((one, i) => {
    const isOver = i + 1 < state.meeting || one.ticket === 'closed' || isAtEnd;
    const counted = state.term.counted?.[i + 1];
    const isRequired = counted === undefined || Object.values(counted).includes(true);
    return Object.keys(one.marks).length === 0
      ? []
      : [{ ...one, ...sittingOf(state, i + 1), number: i + 1, isOver, isRequired }];
  });
}

/**
 * The first sitting in which the student did the exit ticket, so that returning is not a second try. Failing that, the
 * last with a partial ticket, then the one with the most participation, or an absent student's section's.
 */
export function countedSitting(
  sittings: readonly HeldSitting[],
  record: StudentRecord | null,
  section: Section | null,
): HeldSitting | undefined {
  const isTry = (who: string): boolean => sittings.some(({ marks }) => hasTicketAnswers(marks[who]));
  const pseudonyms = record === null ? [] : withoutRepeats(record, isTry);
  const visits = sittings.flatMap((sitting) =>
    pseudonyms.flatMap((who) => sitting.marks[who] ?? []).map((marks) => ({ sitting, marks })),
  );
  const visit =
    visits.find(({ sitting, marks }) => sitting.ticket !== 'none' && hasFinalTicket(marks)) ??
    visits.findLast(({ marks }) => marks.partial) ??
    visits.toSorted((a, b) => b.marks.participation - a.marks.participation)[0];
  const own = sittings.filter((one) => one.isRequired && (one.section === null || one.section === section));
  return visit?.sitting ?? own.find(({ ticket }) => ticket !== 'none' && ticket !== 'optional') ?? own[0];
}

/** Whether the student's section has had the meeting. For a student without a section, every section in `all` must have had it. */
export function hasSectionMet(
  sittings: readonly HeldSitting[],
  section: Section | null,
  all: readonly Section[],
): boolean {
  const required = sittings.filter(({ isRequired }) => isRequired);
  const isDone = (wanted: Section): boolean =>
    required.some((one) => one.section === null || (one.section === wanted && one.isOver));
  return section === null ? required.length > 0 && all.every(isDone) : isDone(section);
}

/** For a meeting or a homework, a function from a pseudonym or a record's id to the stored scope that counts for that student. */
export function countedScopes(
  protocols: Outlined,
  state: ClassState,
  register: Register,
  scope: Scope,
): (handle: string, record?: StudentRecord | null) => Scope {
  if ('assignment' in scope || state.sittings === undefined) return () => scope;
  const sittings = heldSittings(protocols, state).filter(({ meeting }) => meeting === scope.meeting);
  return (handle, record = recordOf(register, handle)) => {
    // If no sitting counts yet, return the next one, which is empty and so reveals no questions.
    return {
      meeting: countedSitting(sittings, record, sectionOf(state, register, handle))?.number ?? state.meeting + 1,
    };
  };
}
