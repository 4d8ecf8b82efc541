/** What had ended before a student was first listed or seen. They aren't marked for it, unless they have done it. */
import type { Assignment } from '../homework/homework.ts';
import type { Joined } from '../base/people.ts';
import type { Section } from '../base/sections.ts';
import { currentTraits } from '../meetings/agenda/step-traits.ts';
import { deadlineFor } from '../homework/deadlines.ts';
import { isGuest, sittingOf, sittingsOf } from '../meetings/sittings.ts';
import type { MarksState } from './types.ts';

export function joinedNow({ sitting, agenda, assignments, gradebook }: MarksState, at: number): Joined {
  const sittings = currentTraits(agenda).isWrapUp ? sitting : sitting - 1;
  const uploads = gradebook.uploads?.length ?? 0;
  const closed = assignments.flatMap(({ open, gone, reopened = 0 }, i) =>
    open || gone ? [] : [[i + 1, reopened] as const],
  );
  const joined = { at, sittings, uploads, homework: assignments.length };
  return closed.length === 0 ? joined : { ...joined, closed: Object.fromEntries(closed) };
}

/** Whether every sitting of the meeting that this section could come to was over. */
export function joinedAfterMeeting(
  state: MarksState,
  joined: Joined | undefined,
  meeting: number,
  section: Section | null,
): boolean {
  // The next sitting has no section until it begins, and isn't yet the whole class's.
  const isUnbegun = (sitting: number): boolean => sitting === state.sitting && state.term.began === null;
  const own = sittingsOf(state, meeting).filter(
    (sitting) => section === null || !(isUnbegun(sitting) || isGuest(sittingOf(state, sitting), section)),
  );
  return joined !== undefined && own.length > 0 && own.every((sitting) => sitting <= joined.sittings);
}

/** A later deadline or an extension assigns the homework after all. */
export function joinedAfterHomework(
  joined: Joined | undefined,
  number: number,
  assignment: Assignment,
  { extension = 0, section }: { readonly extension: number | undefined; readonly section: Section | null },
): boolean {
  if (joined === undefined || number > joined.homework || extension > joined.at) return false;
  const staysClosed = joined.closed?.[number] === (assignment.reopened ?? 0);
  return staysClosed || (deadlineFor(assignment, section) ?? Infinity) <= joined.at;
}
