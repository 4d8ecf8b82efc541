/** Combines a meeting's sittings into one gradebook column: which sitting counts for a student, and who has yet to meet. */
import type { Outlined } from '../../engine/game/outline.ts';
import { memo } from '../base/collections.ts';
import type { SittingResult } from '../evidence/mark-pair.ts';
import type { Section, Sitting } from '../base/sections.ts';
import { sittingOf } from '../meetings/sittings.ts';
import { sittingResultsOf } from '../meetings/sitting-marks.ts';
import { currentTraits } from '../meetings/agenda/step-traits.ts';
import type { MarksState } from './types.ts';

export interface HeldSitting extends SittingResult, Sitting {
  readonly number: number;
  /** It is too late to attend this sitting. */
  readonly isOver: boolean;
  /** Something in it counts for everyone, so a student without marks was absent. */
  readonly isRequired: boolean;
}

const HELD = memo<readonly HeldSitting[]>();

export function heldSittings(protocols: Outlined, state: MarksState): readonly HeldSitting[] {
  return HELD([state, protocols], () => findHeld(protocols, state));
}

function findHeld(protocols: Outlined, state: MarksState): readonly HeldSitting[] {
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

/** The sitting that an absent student of this section has missed. */
export function missedSitting(sittings: readonly HeldSitting[], section: Section | null): HeldSitting | undefined {
  const own = sittings.filter((one) => one.isRequired && (one.section === null || one.section === section));
  return own.find(({ ticket }) => ticket !== 'none' && ticket !== 'optional') ?? own[0];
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
