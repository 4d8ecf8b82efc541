/** Finds the homework that was done up to release 0.3.0, which the gradebook still counts by that release's rules. */
import { withEntry, withoutEntry } from '../base/collections.ts';
import { hasSharedBlueprint } from './assignments.ts';
import type { HomeworkEvent, HomeworkState } from './types.ts';

type Begun = Extract<HomeworkEvent, { type: 'attempted' | 'worksheet-begun' }>;

/** A later attempt at a lesson brings the student under today's rules. Reopening a worksheet changes nothing. */
export function evolveEarlierWork(state: HomeworkState, event: Begun): HomeworkState['earlierWork'] {
  const { earlierWork } = state;
  const { assignment, person } = event;
  const people = earlierWork.get(assignment);
  if (isEarlier(state, event)) return withEntry(earlierWork, assignment, withEntry(people, person, true));
  const isReplaced = event.type === 'attempted' && people?.has(person) === true;
  return isReplaced ? withEntry(earlierWork, assignment, withoutEntry(people, person)) : earlierWork;
}

/**
 * A log doesn't name the release that wrote each line. Later releases log `tickets-graded` when they open a class or
 * begin a meeting. Until then, they differ in the worksheets that they assign, and in the order of an attempt's fields.
 */
function isEarlier(state: HomeworkState, event: Begun): boolean {
  if (state.term.ticketsFrom !== null) return false;
  if (event.type === 'worksheet-begun') return !hasSharedBlueprint(state, event.assignment);
  const fields = Object.keys(event);
  return fields.indexOf('role') < fields.indexOf('token');
}
