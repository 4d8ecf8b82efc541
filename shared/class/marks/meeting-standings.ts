/** Gathers the work on which a meeting's standings rest: the meeting itself, its homework, and what was mastered later. */
import type { Concept } from '../../learning/questions/concepts.ts';
import { withEntry } from '../collections.ts';
import type { ClassState } from '../model/class.ts';
import { isOwnAnswer, NO_WORK, scopeKey, workIn, type Scope } from '../model/evidence.ts';
import { contentsOf, ownTask, requiredStreakOf } from '../model/homework.ts';
import type { RecordId } from '../model/people.ts';
import type { Section } from '../model/sections.ts';
import { masteredIn, masteryOf } from '../questions/mastery.ts';
import { assignmentIn, attemptsAt, worksheetsAt } from '../state/assignments.ts';
import { meetingSummaries, positionIn } from '../state/meeting-list.ts';
import { isGuest, sittingOf, sittingsOf, storedScopes } from '../state/sittings.ts';
import { isTicketSealed } from './sealed-tickets.ts';
import { isSealed } from './term-marks.ts';
import { currentTraits } from '../steps/traits.ts';
import { countedRecords, type Register, type StudentRecord } from '../students/records.ts';
import { sectionOf } from '../students/sections.ts';
import { standingsOf, type Stage, type Standings } from './standing.ts';

/** The meeting that a homework follows: the one that it is filed under, or else the last before work on it began. 0 for none. */
function meetingBefore(state: ClassState, assignment: number): number {
  const meetings = meetingSummaries(state);
  const filed = positionIn(meetings, assignmentIn(state, assignment)?.meeting);
  if (filed > 0) return filed;
  const at = (worksheetsAt(state, assignment)[0] ?? attemptsAt(state, assignment)[0])?.at ?? Infinity;
  return meetings.findLastIndex(({ began }) => began !== null && began <= at) + 1;
}

export interface Week {
  readonly meeting: number;
  /** The assignments that follow it, and those that follow later meetings. */
  readonly homework: readonly number[];
  readonly later: readonly number[];
}

/** A meeting and its homework have the same week, and so the same standings. */
export function weekOf(state: ClassState, scope: Scope): Week {
  const meeting = 'meeting' in scope ? scope.meeting : meetingBefore(state, scope.assignment);
  const assigned = state.assignments.flatMap(({ gone }, i) =>
    gone ? [] : [[i + 1, meetingBefore(state, i + 1)] as const],
  );
  return {
    meeting,
    homework: assigned.flatMap(([number, follows]) => (follows === meeting ? [number] : [])),
    later: assigned.flatMap(([number, follows]) => (follows > meeting ? [number] : [])),
  };
}

/** The scopes whose archived work `standingsIn` needs. */
export function scopesOfWeek({ meeting, homework }: Week): readonly Scope[] {
  return [{ meeting }, ...homework.map((assignment) => ({ assignment }))];
}

/** Leaves out the week's answers to sealed questions. Practice that was chosen by them would tell a student which were wrong. */
export function withoutSealedAnswers(state: ClassState, register: Register, week: Week, now: number): ClassState {
  const sealed = scopesOfWeek(week).filter((scope) =>
    'meeting' in scope
      ? isTicketSealed(state, register, scope.meeting)
      : isSealed(state, register, scope.assignment, now),
  );
  let { portfolio } = state;
  for (const scope of sealed.flatMap((one) => storedScopes(state, one))) {
    const everyone = [...workIn(portfolio, scope)].map(
      ([who, work]) => [who, { ...work, evidence: work.evidence.filter((one) => !isOwnAnswer(one)) }] as const,
    );
    portfolio = withEntry(portfolio, scopeKey(scope), new Map(everyone));
  }
  return { ...state, portfolio };
}

/** Has every student who has worked that week, or should have. With a `section`, it has only that section's. */
export function standingsIn(
  state: ClassState,
  register: Register,
  week: Week,
  section: Section | null = null,
): Readonly<Record<RecordId, Standings>> {
  const sittings = sittingsOf(state, week.meeting).map((number) => sittingOf(state, number));
  const entries = countedRecords(register).flatMap((record) => {
    const own = sectionOf(state, register, record.id);
    if (isGuest({ section }, own)) return [];
    const standings = standingsOf(stagesOf(state, week, record));
    const isDropped = record.listed === null && record.parts[0].entry !== undefined;
    const wasExpected = !isDropped && (sittings.length === 0 || sittings.some((sitting) => !isGuest(sitting, own)));
    return wasExpected || Object.keys(standings).length > 0 ? [[record.id, standings] as const] : [];
  });
  return Object.fromEntries(entries);
}

function stagesOf(
  state: ClassState,
  { meeting, homework, later }: Week,
  { pseudonyms }: StudentRecord,
): readonly Stage[] {
  const evidenceIn = (scope: Scope) =>
    pseudonyms.flatMap((who) => workIn(state.portfolio, scope).get(who)?.evidence ?? []);
  const masteredAt = (assignment: number) => pseudonyms.flatMap((who) => masteredBy(state, assignment, who));
  const sittings = sittingsOf(state, meeting);
  const inClass = sittings.map((sitting) => ({ evidence: evidenceIn({ meeting: sitting }) }));
  // While a student sits in the meeting, any homework that they have done came before it.
  const isOn = sittings.includes(state.meeting) && state.plan.since !== null && !currentTraits(state.plan).isWrapUp;
  const isBeforeHomework = isOn && pseudonyms.some((who) => state.students.has(who));
  if (isBeforeHomework) return inClass;
  return [
    ...inClass,
    ...homework.map((assignment) => ({ evidence: evidenceIn({ assignment }), mastered: masteredAt(assignment) })),
    ...later.map((assignment) => ({ evidence: [], mastered: masteredAt(assignment) })),
  ];
}

function masteredBy(state: ClassState, number: number, who: string): readonly Concept[] {
  const assignment = assignmentIn(state, number);
  const sheet = state.worksheets.get(number)?.get(who);
  if (assignment === null || !('task' in assignment) || sheet === undefined) return [];
  const inARow = requiredStreakOf(assignment.task);
  if (inARow === undefined) return [];
  const { concepts } = contentsOf(ownTask(assignment.task, sheet.concepts));
  const { evidence, shelved } = workIn(state.portfolio, { assignment: number }).get(who) ?? NO_WORK;
  // Such homework is shelved only once all its concepts are mastered.
  return shelved ? concepts : masteredIn(masteryOf(concepts, inARow, evidence));
}
