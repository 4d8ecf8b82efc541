/** Gathers the work on which a week's standings rest: its own, the needs from earlier weeks, and what was mastered later. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { memo } from '../../base/collections.ts';
import { isOwnAnswer, NO_WORK, scopeKey, workIn } from '../../evidence/evidence.ts';
import type { Scope } from '../../base/activities.ts';
import { contentsOf, ownTask, requiredStreakOf } from '../../homework/homework.ts';
import type { RecordId } from '../../base/people.ts';
import type { Section } from '../../base/sections.ts';
import { masteredIn, masteryOf } from '../../evidence/mastery.ts';
import { markedByCurrentKeys } from '../keys/answer-keys.ts';
import { assignmentIn } from '../../homework/assignments.ts';
import { isGuest, sittingOf, sittingsOf, storedScopes } from '../../meetings/sittings.ts';
import { currentTraits } from '../../meetings/agenda/step-traits.ts';
import { partIn, recordsIn, type Register, type StudentRecord } from '../../people/records/records.ts';
import { sectionOf } from '../../people/sections.ts';
import { sealedMeetings } from '../keys/sealed-tickets.ts';
import {
  carriedAfter,
  standingsOf,
  withoutTicket,
  type Carried,
  type Stage,
  type Standings,
} from '../../evidence/standing.ts';
import { isSealed } from '../../homework/awaited-work.ts';
import { scopesOfWeek, weekOf, type Week } from './weeks.ts';
import { classNeeds } from './class-needs.ts';
import { joinedAfterMeeting } from '../joining.ts';
import { hasTry } from '../whose-work/begun-tries.ts';
import { countedWorkIn } from '../whose-work/counted-work.ts';
import type { MarksState } from '../types.ts';

/** A week of a class, as somebody may see it. */
export interface WeekInView {
  readonly protocols: Outlined;
  /** To tell what is understood, it must include the week's shelved work. Needs show without that. */
  readonly state: MarksState;
  readonly week: Week;
  /** The keys of the scopes whose answers to an instructor's questions are left out. */
  readonly sealed?: readonly string[];
}

/** The week of the meeting that is on, or that comes next. */
export function currentWeek(protocols: Outlined, state: MarksState): WeekInView {
  return { protocols, state, week: weekOf(state, { meeting: sittingOf(state).meeting }) };
}

/** The scopes with sealed questions. A standing that counted the answers would tell a student which were wrong. */
export function sealedScopes(state: MarksState, register: Register, now: number): readonly string[] {
  const meetings = sealedMeetings(state, register).flatMap((meeting) => storedScopes(state, { meeting }));
  const homework = state.assignments.map((_, i) => ({ assignment: i + 1 }));
  return [...meetings, ...homework.filter(({ assignment }) => isSealed(state, register, assignment, now))].map(
    scopeKey,
  );
}

/** Has every student who has worked that week, or should have. With a `section`, it has only that section's. */
export function standingsIn(
  viewed: WeekInView,
  register: Register,
  section: Section | null = null,
): Readonly<Record<RecordId, Standings>> {
  const { state, week } = viewed;
  const sittings = sittingsOf(state, week.meeting).map((number) => sittingOf(state, number));
  const entries = recordsIn(register).flatMap((record) => {
    const own = sectionOf(state, register, record.id);
    if (isGuest({ section }, own)) return [];
    const standings = standingsOfStudent(viewed, record);
    const isDropped = record.listed === null && record.parts[0].entry !== undefined;
    const isLater = joinedAfterMeeting(state, record.joined, week.meeting, own);
    const wasExpected =
      !isDropped && !isLater && (sittings.length === 0 || sittings.some((sitting) => !isGuest(sitting, own)));
    return wasExpected || Object.values(standings).some((one) => !one?.untried)
      ? [[record.id, standings] as const]
      : [];
  });
  return Object.fromEntries(entries);
}

const REVISIT = memo<readonly Concept[]>();

/** What the last meeting and its homework have left to revisit. Empty once this one has begun. */
export function revisitedConcepts(protocols: Outlined, state: MarksState, register: Register): readonly Concept[] {
  const { meeting, section } = sittingOf(state);
  if (state.agenda.since !== null || meeting === 1) return [];
  return REVISIT([pastOf(currentWeek(protocols, state)), register, state.sections, section], () => {
    const week = weekOf(state, { meeting: meeting - 1 });
    const needs = classNeeds(protocols, standingsIn({ protocols, state, week }, register, section));
    return needs.map(({ concept }) => concept);
  });
}

/**
 * The pseudonyms whose work in a meeting or homework shows where the student stands. Of several tries, only the one that counts does.
 * A known device whose ticket is passed over still shows the rest of its meeting.
 */
export function tellingWork(
  { protocols, state }: Pick<WeekInView, 'protocols' | 'state'>,
  scope: Scope,
  record: StudentRecord,
): readonly { readonly who: string; readonly skipsTicket?: true }[] {
  const { pseudonyms } = record;
  const tries = pseudonyms.length < 2 ? [] : pseudonyms.filter((who) => hasTry(state, scope, who));
  const counted = tries.length < 2 ? tries[0] : countedWorkIn(protocols, state, scope)(record, null).who;
  return pseudonyms.flatMap((who) => {
    if (who === counted || !tries.includes(who)) return { who };
    return 'meeting' in scope && !partIn(record, who)?.unknown ? { who, skipsTicket: true } : [];
  });
}

export function standingsOfStudent(viewed: WeekInView, learner: StudentRecord): Standings {
  const { protocols, state } = viewed;
  const { pseudonyms } = learner;
  const week = countedWeek(viewed, pseudonyms);
  const stages = [
    ...stagesOf(viewed, week, learner),
    ...week.later.map((assignment) => ({ evidence: [], mastered: masteredBy(state, assignment, pseudonyms) })),
  ];
  return standingsOf(protocols, stages, carriedInto(viewed, learner));
}

/** While a student sits in the meeting, any homework that they have done came before it, and so doesn't count yet. */
export function countedWeek({ state, week }: WeekInView, pseudonyms: readonly string[]): Week {
  const { agenda, present } = state;
  const isOn = sittingOf(state).meeting === week.meeting && agenda.since !== null && !currentTraits(agenda).isWrapUp;
  return isOn && pseudonyms.some((who) => present.has(who)) ? { ...week, homework: [], later: [] } : week;
}

/** The earlier weeks, with what each student has been found to carry on from them. */
interface Past {
  readonly weeks: readonly Week[];
  readonly carried: ReturnType<typeof memo<Carried>>;
}

const PAST_OF_STATE = memo<Past>();
const PAST = memo<Past>();

/** Stays the same object until the work of an earlier week changes, so views can cache by it. */
export function pastOf({ state, week }: WeekInView): Past {
  return PAST_OF_STATE([state, week], () => {
    const weeks = Array.from({ length: week.meeting }, (_, meeting) => weekOf(state, { meeting }));
    const scopes = weeks.flatMap(scopesOfWeek).flatMap((scope) => storedScopes(state, scope));
    const work = scopes.map(scopeKey).flatMap((key) => [state.portfolio.get(key), state.trails?.get(key)]);
    return PAST([week, state.term.ticketQuestions, work.length, ...work], () => ({
      weeks,
      carried: memo<Carried>(),
    }));
  });
}

function carriedInto(viewed: WeekInView, learner: StudentRecord): Carried {
  const { weeks, carried } = pastOf(viewed);
  return carried([learner, (viewed.sealed ?? []).join()], () =>
    weeks.reduce<Carried>((open, week) => carriedAfter(stagesOf(viewed, week, learner), open, week.meeting), {}),
  );
}

function stagesOf(viewed: WeekInView, week: Week, learner: StudentRecord): readonly Stage[] {
  const { state } = viewed;
  return scopesOfWeek(week).flatMap((asked) => {
    const telling = tellingWork(viewed, asked, learner);
    const pseudonyms = telling.map(({ who }) => who);
    return storedScopes(state, asked).flatMap((scope) => [
      ...telling.flatMap(({ who, skipsTicket }) => {
        const stage = stageOf(viewed, scope, who);
        return stage && skipsTicket ? withoutTicket(stage) : (stage ?? []);
      }),
      ...('assignment' in scope ? [{ evidence: [], mastered: masteredBy(state, scope.assignment, pseudonyms) }] : []),
    ]);
  });
}

function stageOf({ state, sealed }: WeekInView, scope: Scope, who: string): Stage | null {
  const key = scopeKey(scope);
  const work = state.portfolio.get(key)?.get(who);
  const shelved = state.trails?.get(key)?.get(who);
  if (work === undefined && shelved === undefined) return null;
  const evidence = [...markedByCurrentKeys(state, scope, shelved?.own ?? []), ...(work?.evidence ?? [])];
  return {
    evidence: sealed?.includes(key) ? evidence.filter((one) => !isOwnAnswer(one)) : evidence,
    trails: shelved?.trails,
  };
}

function masteredBy(state: MarksState, number: number, pseudonyms: readonly string[]): readonly Concept[] {
  const assignment = assignmentIn(state, number);
  if (assignment === null || !('task' in assignment)) return [];
  const inARow = requiredStreakOf(assignment.task);
  return pseudonyms.flatMap((who) => {
    const sheet = state.worksheets.get(number)?.get(who);
    if (inARow === undefined || sheet === undefined) return [];
    const { concepts } = contentsOf(ownTask(assignment.task, sheet.concepts));
    const { evidence, shelved } = workIn(state.portfolio, { assignment: number }).get(who) ?? NO_WORK;
    // Such homework is shelved only once all its concepts are mastered.
    return shelved ? concepts : masteredIn(masteryOf(concepts, inARow, evidence));
  });
}
