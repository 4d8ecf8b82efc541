/** Where students stand at the end of a week, by all their work up to then. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { memo } from '../../base/collections.ts';
import type { RecordId } from '../../base/people.ts';
import type { Section } from '../../base/sections.ts';
import { scopeKey } from '../../evidence/evidence.ts';
import { standingOf, standingsOf, withStage, type Standings, type Tallies } from '../../evidence/standing.ts';
import { isSealed } from '../../homework/awaited-work.ts';
import { isGuest, sittingOf, sittingsOf, storedScopes } from '../../meetings/sittings.ts';
import { recordsIn, type Register, type StudentRecord } from '../../people/records/records.ts';
import { sectionOf } from '../../people/sections.ts';
import { joinedAfterMeeting } from '../joining.ts';
import { sealedMeetings } from '../keys/sealed-tickets.ts';
import type { MarksState } from '../types.ts';
import { classNeeds } from './class-needs.ts';
import { stagesOf, type ClassInView } from './student-stages.ts';
import { weeksIn, type Week } from './weeks.ts';

export interface WeekInView extends ClassInView {
  /** The number of the week's meeting. */
  readonly week: number;
}

/** The week of the meeting that is on, or that comes next. */
export function currentWeek(protocols: Outlined, state: MarksState): WeekInView {
  return { protocols, state, week: sittingOf(state).meeting };
}

/** The last week in which anybody has work. It shows where students stand now. */
export function latestWeek(protocols: Outlined, state: MarksState): WeekInView {
  return { protocols, state, week: weeksIn(state).at(-1)?.meeting ?? 0 };
}

/** The scopes with sealed questions. A standing that counted the answers would tell a student which were wrong. */
export function sealedScopes(state: MarksState, register: Register, now: number): readonly string[] {
  const meetings = sealedMeetings(state, register).flatMap((meeting) => storedScopes(state, { meeting }));
  const homework = state.assignments.map((_, i) => ({ assignment: i + 1 }));
  return [...meetings, ...homework.filter(({ assignment }) => isSealed(state, register, assignment, now))].map(
    scopeKey,
  );
}

/** The latest week with work before this one. Views cache by it. */
export function pastOf({ state, week }: WeekInView): Week | undefined {
  return weeksIn(state).findLast(({ meeting }) => meeting < week);
}

export function talliesOf(viewed: WeekInView, record: StudentRecord): Tallies {
  return talliesAfter(viewed, pastOf({ ...viewed, week: viewed.week + 1 }), record);
}

function talliesAfter(viewed: ClassInView, week: Week | undefined, record: StudentRecord): Tallies {
  if (week === undefined) return {};
  const sealed = viewed.sealed?.join() ?? '';
  const known = week.tallies.get(sealed) ?? new WeakMap<StudentRecord, Tallies>();
  const tallies =
    known.get(record) ??
    stagesOf(viewed, week, record).reduce(
      (before, stage) => withStage(viewed.protocols, before, stage),
      talliesAfter(viewed, week.previous, record),
    );
  week.tallies.set(sealed, known.set(record, tallies));
  return tallies;
}

export function standingsOfStudent(viewed: WeekInView, record: StudentRecord): Standings {
  return standingsOf(talliesOf(viewed, record), viewed.week);
}

/** For each concept, a student's counted attempts in one week, without those of earlier weeks. */
export type WeekAttempts = Readonly<Partial<Record<Concept, { readonly right: number; readonly asked: number }>>>;

export function attemptsInWeek(viewed: WeekInView, record: StudentRecord): WeekAttempts {
  const before = talliesAfter(viewed, pastOf(viewed), record);
  const counts = Object.entries(talliesOf(viewed, record)).map(([concept, tally]) => {
    const right = tally.right - (before[concept]?.right ?? 0);
    const missed = tally.missed - (before[concept]?.missed ?? 0);
    return [concept, { right, asked: right + missed }] as const;
  });
  return Object.fromEntries(counts.filter(([, { asked }]) => asked > 0));
}

export interface StudentChoice {
  readonly section?: Section | null | undefined;
  /** Leaves out the sections that have yet to hold the week's meeting. */
  readonly onlyTaught?: boolean | undefined;
}

/** The students who have worked by the end of that week, or should have. One who was dropped must have worked in that week. */
function studentsOf(viewed: WeekInView, register: Register, choice: StudentChoice): readonly StudentRecord[] {
  const { state, week } = viewed;
  const { section = null, onlyTaught = false } = choice;
  const sittings = sittingsOf(state, week).map((number) => sittingOf(state, number));
  const hasMet = (own: Section | null): boolean => sittings.length === 0 || sittings.some((one) => !isGuest(one, own));
  return recordsIn(register).filter((record) => {
    const own = sectionOf(state, register, record.id);
    if (isGuest({ section }, own)) return false;
    const tallies = Object.values(talliesOf(viewed, record));
    if (tallies.some(({ lastWeek }) => lastWeek === week)) return true;
    if (record.listed === null && record.parts[0].entry !== undefined) return false;
    return (tallies.length > 0 && !onlyTaught) || (hasMet(own) && !joinedAfterMeeting(state, record.joined, week, own));
  });
}

export function standingsIn(
  viewed: WeekInView,
  register: Register,
  choice: StudentChoice = {},
): Readonly<Record<RecordId, Standings>> {
  const students = studentsOf(viewed, register, choice);
  return Object.fromEntries(students.map((record) => [record.id, standingsOfStudent(viewed, record)]));
}

/** How many students had each standing on each concept at the end of a week. The others hadn't met it. */
export interface WeekCounts {
  readonly meeting: number;
  readonly students: number;
  readonly concepts: Readonly<Record<Concept, ConceptCounts>>;
}

export interface ConceptCounts extends Readonly<Record<'understood' | 'too-little' | 'needs-work', number>> {
  /** The students who worked on it in that week. */
  readonly tried: number;
}

export function countsIn(
  viewed: WeekInView,
  register: Register,
  choice: StudentChoice,
  sees: (record: RecordId) => boolean,
): WeekCounts {
  const students = studentsOf(viewed, register, choice).filter(({ id }) => sees(id));
  const concepts: Record<Concept, Record<keyof ConceptCounts, number>> = {};
  for (const [concept, tally] of students.flatMap((record) => Object.entries(talliesOf(viewed, record)))) {
    const counts = (concepts[concept] ??= { understood: 0, 'too-little': 0, 'needs-work': 0, tried: 0 });
    counts[standingOf(tally)] += 1;
    counts.tried += Number(tally.lastWeek === viewed.week);
  }
  return { meeting: viewed.week, students: students.length, concepts };
}

/** The week that the dashboard's view looks back on, until the next meeting has begun. */
export function revisitedWeek(protocols: Outlined, state: MarksState): Week | undefined {
  return state.agenda.since === null && sittingOf(state).meeting > 1
    ? pastOf(currentWeek(protocols, state))
    : undefined;
}

const REVISIT = memo<readonly Concept[]>();

/** What the last meeting and its homework have left to revisit. Empty once this one has begun. */
export function revisitedConcepts(protocols: Outlined, state: MarksState, register: Register): readonly Concept[] {
  const { section } = sittingOf(state);
  const past = revisitedWeek(protocols, state);
  if (past === undefined) return [];
  return REVISIT([past, register, state.sections, section], () => {
    const standings = standingsIn({ protocols, state, week: past.meeting }, register, { section });
    return classNeeds(protocols, standings).map(({ concept }) => concept);
  });
}
