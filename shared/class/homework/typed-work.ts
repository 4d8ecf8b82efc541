/** Finds the meetings and the homework that somebody has come to under a student's name. */
import { workIn } from '../evidence/evidence.ts';
import { hasBegun } from './attempts.ts';
import { sittingOf } from '../meetings/sittings.ts';
import type { NameOf, StudentRecord } from '../people/records/records.ts';
import type { TypedWork } from '../people/sign-in/verification.ts';
import type { HomeworkState } from './types.ts';

/** Null if there is nothing to ask about. */
export function typedWorkOf(state: HomeworkState, { pseudonyms }: StudentRecord, nameOf: NameOf): TypedWork | null {
  const attended = [
    ...state.term.ended.map(({ marks, unmarked = [] }) => [...Object.keys(marks), ...unmarked]),
    [...state.present.keys(), ...workIn(state.portfolio, { meeting: state.sitting }).keys()],
  ];
  const meetings = attended.flatMap((all, i) =>
    pseudonyms.some((who) => all.includes(who)) ? sittingOf(state, i + 1).meeting : [],
  );
  const homework = state.assignments.flatMap(({ title, gone }, i) =>
    !gone && pseudonyms.some((who) => hasBegun(state, i + 1, who)) ? { assignment: i + 1, title } : [],
  );
  if (meetings.length + homework.length === 0) return null;
  return { name: nameOf(pseudonyms[0] ?? ''), meetings: [...new Set(meetings)], homework };
}
