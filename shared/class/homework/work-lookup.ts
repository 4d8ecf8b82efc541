/** Tells the code that admits students whether a pseudonym has left any work, in meetings or in homework. */
import type { Work } from '../evidence/evidence.ts';
import type { HomeworkState } from './types.ts';
import type { WorkLookup } from '../people/devices/newcomers.ts';

export function workLookupOf(state: HomeworkState): WorkLookup {
  return {
    assignmentCount: state.assignments.length,
    hasWorked: (who) => hasWorked(state, who, () => true),
    hasBegunWork: (who) => hasWorked(state, who, isBegun),
  };
}

const isBegun = ({ activities, evidence }: Work): boolean =>
  evidence.length > 0 || Object.values(activities).includes(true);

/** Whether the pseudonym has voted, has played, has been marked for a meeting, or has an entry in the portfolio that `isWork`. */
function hasWorked(state: HomeworkState, who: string, isWork: (work: Work) => boolean): boolean {
  const { portfolio, term, attemptRooms, discussions } = state;
  return (
    [...portfolio.values()].flatMap((scope) => scope.get(who) ?? []).some(isWork) ||
    discussions.some(({ first, second }) => first.has(who) || second.has(who)) ||
    term.ended.some(({ marks, unmarked }) => who in marks || unmarked?.includes(who)) ||
    [...attemptRooms.values()].some((rooms) => rooms.has(who))
  );
}
