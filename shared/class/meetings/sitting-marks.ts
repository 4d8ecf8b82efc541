/** The marks that a student earns in one sitting of a meeting. */
import type { Outlined } from '../../engine/game/outline.ts';
import { NO_WORK, isUnanswered, workIn, type Evidence, type Work } from '../evidence/evidence.ts';
import type { Marks, SittingResult } from '../evidence/mark-pair.ts';
import { isGradedByTicket, sittingScheme } from './sittings.ts';
import type { MarkSum } from '../evidence/mark-sums.ts';
import { attemptsSum, questionSetSum, marksOf, participationOf, ticketMarks } from '../evidence/work-marks.ts';
import { withMissedWork } from './participation/turnout.ts';
import { currentTraits } from './agenda/step-traits.ts';
import type { MeetingsState } from './types.ts';

/** A meeting keeps the mark with which it ended, so this leaves out any game that was marked only afterwards. */
export function meetingSums(
  protocols: Outlined,
  state: MeetingsState,
  meeting: number,
  who: string,
  work: Work,
): readonly MarkSum[] {
  const final = state.term.ended[meeting - 1]?.marks[who]?.understanding;
  const marks = meetingMarks(protocols, state, meeting, work);
  const { graded, incomplete } = marks;
  if (graded && incomplete) return [{ kind: 'incomplete', answered: graded.answered, asked: graded.size, mark: 0 }];
  if (graded) return graded.size === 0 ? [] : [questionSetSum(graded, marks)];
  for (let { length } = work.evidence; length >= 0; length -= 1) {
    const sum = attemptsSum(protocols, work.evidence.slice(0, length));
    if (final === undefined || sum.mark === final) return [sum];
  }
  return [];
}

export function meetingMarks(protocols: Outlined, state: MeetingsState, meeting: number, work: Work = NO_WORK): Marks {
  if (!isGradedByTicket(state, meeting)) return marksOf(protocols, work);
  const size = state.term.ticketSizes[meeting] ?? 0;
  const counted = state.term.counted?.[meeting];
  const marks = ticketMarks(protocols, work, size, sittingScheme(state, meeting));
  const counts = counted === undefined || (counted.ticket ?? marks.graded?.answered === size);
  if (counts) return marks;
  const ungraded = ticketMarks(protocols, work, 0, sittingScheme(state, meeting));
  if (counted.ticket === false) return { ...ungraded, uncounted: 'unticked' };
  // A ticket that is still open may yet count for everyone.
  const isOpen = meeting === state.meeting && currentTraits(state.plan).ticket === 'open';
  return isOpen ? ungraded : { ...ungraded, uncounted: 'unfinished' };
}

/** Whether a student's work in the current sitting is all from activities that don't count, and so gives no marks. */
function isOnlyPractice(state: MeetingsState, { activities, evidence, excused }: Work): boolean {
  const { meeting, term } = state;
  const isPractice = (one: Evidence): boolean => {
    if (one.practice) return true;
    if (one.source.kind === 'move') return term.counted?.[meeting]?.game === false;
    // A ticket that was ruled out after closing leaves an unanswered question, which only the first marking scheme counts.
    return sittingScheme(state, meeting).scheme !== undefined && isUnanswered(one);
  };
  const hasWork = evidence.length > 0 || excused !== undefined;
  return Object.keys(activities).length === 0 && hasWork && evidence.every(isPractice);
}

export function currentMarks(protocols: Outlined, state: MeetingsState): SittingResult['marks'] {
  const { meeting, term } = state;
  return Object.fromEntries(
    [...workIn(withMissedWork(state), { meeting })]
      .filter(([, work]) => !isOnlyPractice(state, work))
      .map(([student, work]) => {
        const { understanding, incomplete, partial, graded } = meetingMarks(protocols, state, meeting, work);
        const ungraded = term.counted?.[meeting] !== undefined && graded?.size === 0;
        const flags = { ...(incomplete && { incomplete }), ...(partial && { partial }), ...(ungraded && { ungraded }) };
        return [student, { ...participationOf(work), understanding, ...flags }];
      }),
  );
}

export function sittingResultsOf(protocols: Outlined, state: MeetingsState): readonly SittingResult[] {
  const { term } = state;
  return [...term.ended, { began: term.began, marks: currentMarks(protocols, state) }].map((meeting, i) =>
    isGradedByTicket(state, i + 1) ? { ...meeting, ticket: ticketStatus(state, i + 1, meeting) } : meeting,
  );
}

function ticketStatus(
  { term, plan, meeting }: MeetingsState,
  number: number,
  { marks }: SittingResult,
): Required<SittingResult>['ticket'] {
  const counts = (term.counted?.[number] ?? { ticket: number in term.ticketSizes }).ticket;
  if (counts === false) return 'none';
  if (number === meeting && currentTraits(plan).ticket === 'open') return 'open';
  if (counts) return 'closed';
  return Object.values(marks).every(({ ungraded }) => ungraded) ? 'none' : 'optional';
}
