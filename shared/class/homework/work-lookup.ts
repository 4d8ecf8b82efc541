/** Tells the code that admits students whether a pseudonym has left any work, in meetings or in homework. */
import type { Work } from '../evidence/evidence.ts';
import type { HomeworkState } from './types.ts';

const isBegun = ({ activities, evidence }: Work): boolean =>
  evidence.length > 0 || Object.values(activities).includes(true);

/** Whether the pseudonym has answered, voted or played, or has been marked for a meeting. Merely opening something is no work. */
export function hasWorked({ portfolio, term, attemptRooms, discussions }: HomeworkState, who: string): boolean {
  return (
    [...portfolio.values()].flatMap((scope) => scope.get(who) ?? []).some(isBegun) ||
    discussions.some(({ first, second }) => first.has(who) || second.has(who)) ||
    term.ended.some(({ marks, unmarked }) => who in marks || unmarked?.includes(who)) ||
    [...attemptRooms.values()].some((rooms) => rooms.has(who))
  );
}
