/** A week is a meeting with the homework that follows it. Week 0 has the homework from before the first meeting. */
import { memo } from '../../base/collections.ts';
import type { Scope } from '../../base/activities.ts';
import { scopeKey } from '../../evidence/evidence.ts';
import type { Tallies } from '../../evidence/standing.ts';
import { assignmentIn } from '../../homework/assignments.ts';
import { attemptsAt, worksheetsAt } from '../../homework/attempts.ts';
import { meetingSummaries, positionIn } from '../../meetings/meeting-list.ts';
import { lastMeeting, sittingsOf } from '../../meetings/sittings.ts';
import type { StudentRecord } from '../../people/records/records.ts';
import type { MarksState } from '../types.ts';

/** It stays the same object until its work or an earlier week's changes, so anything may be cached by it. */
export interface Week {
  readonly meeting: number;
  readonly sittings: readonly number[];
  readonly homework: readonly number[];
  /** The latest earlier week that has work. */
  readonly previous: Week | undefined;
  /** Each student's tallies at the end of the week, once they have been worked out. The key lists the sealed scopes. */
  readonly tallies: Map<string, WeakMap<StudentRecord, Tallies>>;
}

const FOLLOWED = memo<readonly number[]>();
const WEEKS = memo<readonly Week[]>();
const WEEK = memo<Week>();

/** The number of the week that a meeting or a homework belongs to. */
export function weekOf(state: MarksState, scope: Scope): number {
  return 'meeting' in scope ? scope.meeting : (meetingsFollowed(state)[scope.assignment - 1] ?? 0);
}

/** The meeting that each homework follows: the one that it is filed under, or else the last before work on it began. */
function meetingsFollowed(state: MarksState): readonly number[] {
  const { assignments, worksheets, attempts, term, sittings, topics, upcoming } = state;
  return FOLLOWED([term, assignments, worksheets, attempts, sittings, topics, upcoming], () => {
    const meetings = meetingSummaries(state);
    return assignments.map((_, i) => {
      const filed = positionIn(meetings, assignmentIn(state, i + 1)?.meeting);
      if (filed > 0) return filed;
      const at = (worksheetsAt(state, i + 1)[0] ?? attemptsAt(state, i + 1)[0])?.at ?? Infinity;
      return meetings.findLastIndex(({ began }) => began !== null && began <= at) + 1;
    });
  });
}

function homeworkOf(state: MarksState, meeting: number): readonly number[] {
  return meetingsFollowed(state).flatMap((one, i) => (one === meeting && !state.assignments[i]?.gone ? [i + 1] : []));
}

/** The weeks in which anybody has work, in order. */
export function weeksIn(state: MarksState): readonly Week[] {
  return WEEKS([state], () => {
    const weeks: Week[] = [];
    const last = Math.max(lastMeeting(state), ...meetingsFollowed(state));
    for (let meeting = 0; meeting <= last; meeting += 1) {
      const week = weekWithWork(state, meeting, weeks.at(-1));
      if (week !== null) weeks.push(week);
    }
    return weeks;
  });
}

function weekWithWork(state: MarksState, meeting: number, previous: Week | undefined): Week | null {
  const sittings = sittingsOf(state, meeting);
  const homework = homeworkOf(state, meeting);
  const scopes = [...sittings.map((one) => ({ meeting: one })), ...homework.map((assignment) => ({ assignment }))];
  const [first, ...others] = scopes
    .map(scopeKey)
    .flatMap((key) => [state.trails?.get(key), state.portfolio.get(key)])
    .filter((work) => work !== undefined && work.size > 0);
  if (first === undefined) return null;
  const terms = [
    ...sittings.map((sitting) => state.term.ticketQuestions[sitting]),
    ...homework.flatMap((number) => [
      state.assignments[number - 1],
      state.worksheets.get(number),
      state.overdue?.get(number),
    ]),
  ];
  const shape = [meeting, sittings, homework, others.length].join(' ');
  return WEEK([first, previous, shape, ...others, ...terms], () => ({
    meeting,
    sittings,
    homework,
    previous,
    tallies: new Map(),
  }));
}
