/** What counts in a homework for a student with several pseudonyms: one try at its questions, and every concept and task that any has done. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import { withEntry } from '../base/collections.ts';
import { hasEvidence, NO_WORK, scopeKey, workIn, type Work } from '../evidence/evidence.ts';
import { contentsOf, ownTask, requiredStreakOf, type Task, type Worksheet } from './homework.ts';
import { masteryOf } from '../evidence/mastery.ts';
import type { Person } from '../base/people.ts';
import { assignmentIn } from './assignments.ts';
import { givenSheets, practiceFor } from './assignees.ts';
import { overdueFor, withoutOverdueWork } from './overdue-work.ts';
import type { StudentRecord } from '../people/records/records.ts';
import { worksheetScore } from './worksheet-score.ts';
import type { HomeworkState } from './types.ts';
import type { Scope } from '../base/activities.ts';
import { participationOf } from '../evidence/work-marks.ts';
import { countedTry, startOfTry } from '../evidence/counted-try.ts';
import { lastAttempt } from './attempts.ts';

export interface CountedHomework {
  /** In this state, `who` has all the student's work that counts. It is the given state if nothing had to be added or left out. */
  readonly state: HomeworkState;
  /** Undefined if the student hasn't begun. */
  readonly who: Person | undefined;
  readonly isFinished: boolean;
}

/** The state without the student's late work, and those of their pseudonyms that have work in it. */
export function workInTime(stored: HomeworkState, assignment: number, record: StudentRecord) {
  const state = record.pseudonyms.reduce((now, person) => {
    const overdue = overdueFor(now, assignment, record, person);
    return overdue ? withoutOverdueWork(now, assignment, person, overdue) : now;
  }, stored);
  const begun = record.pseudonyms.filter(
    (who) => hasMarksIn(state, { assignment }, who) || isInLesson(state, assignment, who),
  );
  const ignored = begun.length < 2 ? [] : ignoredEarlier(state, assignment, record, begun);
  return { state, people: begun.filter((who) => !ignored.includes(who)) };
}

/** The pseudonyms whose work release 0.3.0 ignored. It counted only the first with any evidence, and its marks stand. */
function ignoredEarlier(state: HomeworkState, assignment: number, { parts }: StudentRecord, begun: readonly Person[]) {
  return parts.flatMap(({ pseudonyms }) => {
    const own = begun.filter((who) => pseudonyms.includes(who));
    const counted = own.find((who) => hasEvidence(workIn(state.portfolio, { assignment }).get(who))) ?? own[0];
    return own.filter((who) => who !== counted && state.earlierWork.get(assignment)?.has(who));
  });
}

export function countedHomework(
  protocols: Outlined,
  stored: HomeworkState,
  assignment: number,
  record: StudentRecord,
): CountedHomework {
  const { state, people } = workInTime(stored, assignment, record);
  const who = leadingPerson(protocols, state, assignment, record, people);
  const workOf = (person: Person): Work => workIn(state.portfolio, { assignment }).get(person) ?? NO_WORK;
  const hasFinished = (person: Person): boolean => workOf(person).activities['homework end'] === true;
  if (who === undefined || !people.some((person) => hasMarksIn(state, { assignment }, person)))
    return { state, who: undefined, isFinished: false };
  const terms = assignmentIn(state, assignment);
  const task = terms && 'task' in terms ? terms.task : null;
  const sheets = people.flatMap((person) => state.worksheets.get(assignment)?.get(person) ?? []);
  const isMastery = task !== null && requiredStreakOf(task) !== undefined;
  if (people.length === 1 && !(isMastery && terms?.practice)) return { state, who, isFinished: hasFinished(who) };

  const withOwn = (work: Work, sheet: Worksheet | undefined): HomeworkState => ({
    ...state,
    portfolio: withEntry(
      state.portfolio,
      scopeKey({ assignment }),
      withEntry(workIn(state.portfolio, { assignment }), who, work),
    ),
    worksheets: sheet
      ? withEntry(state.worksheets, assignment, withEntry(state.worksheets.get(assignment), who, sheet))
      : state.worksheets,
  });
  const own = sheets.find(({ person }) => person === who);
  const solved = [...new Set(sheets.flatMap((one) => one.solved))];
  const { work, sheet } =
    isMastery && own
      ? pooledMastery(state, task, own, sheets, conceptsToMaster(state, assignment, record, own))
      : { work: workOf(who), sheet: own && { ...own, solved } };
  const score = task && sheet && worksheetScore(protocols, withOwn(work, sheet), task, sheet);
  const isFinished = score ? score.done >= score.size : hasFinished(who);
  const hasBegun = people.some((person) => workOf(person).activities.homework === true);
  const activities = hasBegun ? { homework: true, 'homework end': isFinished || people.some(hasFinished) } : {};
  return { state: withOwn({ ...work, activities: { ...work.activities, ...activities } }, sheet), who, isFinished };
}

type Concepts = readonly Concept[] | undefined;

/** Merged students may have been given different concepts. Those of a worksheet that wasn't given count only if there are none. */
function conceptsToMaster(state: HomeworkState, assignment: number, record: StudentRecord, own: Worksheet): Concepts[] {
  const practice = practiceFor(state, assignment, record);
  const given = [
    ...givenSheets(state, assignment, record).map(({ concepts }) => concepts),
    ...(practice ? [practice] : []),
  ];
  return given.length > 0 ? given : [own.concepts];
}

export function workOnSheet(state: HomeworkState, { assignment, person }: Worksheet): Work {
  return workIn(state.portfolio, { assignment }).get(person) ?? NO_WORK;
}

/** The one of these worksheets that has the longest run on a concept, and that run. */
export function longestRun(state: HomeworkState, task: Task, sheets: readonly Worksheet[], concept: Concept) {
  const runs = sheets.map((sheet) => {
    const mastery = masteryOf(
      [concept],
      requiredStreakOf(task) ?? 0,
      workOnSheet(state, sheet).evidence,
      sheet.carried,
    );
    return { sheet, run: mastery.runs[concept] ?? 0 };
  });
  return runs.reduce((longest, one) => (one.run > longest.run ? one : longest));
}

/** Takes each concept from the pseudonym with the longest run on it, for the choice of concepts of which the most are mastered. */
function pooledMastery(
  state: HomeworkState,
  task: Task,
  own: Worksheet,
  sheets: readonly Worksheet[],
  choices: readonly Concepts[],
): { readonly work: Work; readonly sheet: Worksheet } {
  // Such homework is shelved only once all its concepts are mastered.
  const whole = sheets.map((sheet) => workOnSheet(state, sheet)).find(({ shelved }) => shelved);
  if (whole) return { work: whole, sheet: own };
  const pooled = choices.map((concepts) => {
    const best = contentsOf(ownTask(task, concepts)).concepts.map((concept) => ({
      concept,
      ...longestRun(state, task, sheets, concept),
    }));
    const evidence = sheets.flatMap((sheet) =>
      workOnSheet(state, sheet).evidence.filter(({ concept }) =>
        best.some((one) => one.sheet === sheet && one.concept === concept),
      ),
    );
    const runs = Object.fromEntries(best.map(({ concept, run }) => [concept, run]));
    const carried = { after: evidence.length, runs, from: {} };
    const share = best.filter(({ run }) => run === requiredStreakOf(task)).length / best.length;
    return { work: { ...NO_WORK, evidence }, sheet: { ...own, concepts, carried }, share };
  });
  return pooled.reduce((most, one) => (one.share > most.share ? one : most));
}

export function hasMarksIn(state: HomeworkState, scope: Scope, who: string): boolean {
  const hasSheet = 'assignment' in scope && state.worksheets.get(scope.assignment)?.has(who) === true;
  return hasSheet || workIn(state.portfolio, scope).has(who);
}

/** A lesson is marked only when it ends, but it is a try from its start. Otherwise one that is going badly could be left for another. */
function isInLesson(state: HomeworkState, assignment: number, who: Person): boolean {
  if (state.overdue?.get(assignment)?.has(who)) return false;
  return startOfTry(state, { assignment }, who) !== undefined && lastAttempt(state, assignment, who)?.result === null;
}

/** Whether the pseudonym has answered anything in homework that has one try, or has begun its lesson. */
export function hasHomeworkTry(state: HomeworkState, assignment: number, who: Person): boolean {
  const { evidence, shelved } = workIn(state.portfolio, { assignment }).get(who) ?? NO_WORK;
  return (
    (evidence.length > 0 || shelved !== undefined || isInLesson(state, assignment, who)) && hasOneTry(state, assignment)
  );
}

export function hasOneTry(state: HomeworkState, number: number): boolean {
  const assignment = assignmentIn(state, number);
  return assignment !== null && !('task' in assignment && requiredStreakOf(assignment.task) !== undefined);
}

/** The pseudonym whose try counts. If there is no try, it is the one that has got furthest. */
export function leadingPerson(
  protocols: Outlined,
  state: HomeworkState,
  assignment: number,
  record: StudentRecord,
  people: readonly Person[],
): Person | undefined {
  if (people.length < 2) return people[0];
  const tries = people.filter((who) => hasHomeworkTry(state, assignment, who));
  const progress = (who: Person): number => homeworkProgress(protocols, state, assignment, who);
  const rivals = people.filter((who) => !isCarriedOver(state, assignment, people, who));
  return countedTry(state, { assignment }, record, tries) ?? rivals.toSorted((a, b) => progress(b) - progress(a))[0];
}

/** Whether another of these people's worksheets has taken over this one's runs as they stand. */
export function isCarriedOver(
  state: HomeworkState,
  assignment: number,
  people: readonly Person[],
  who: Person,
): boolean {
  const { evidence } = workIn(state.portfolio, { assignment }).get(who) ?? NO_WORK;
  return people.some((other) => state.worksheets.get(assignment)?.get(other)?.carried?.from[who] === evidence.length);
}

/** Orders pseudonyms by how far they have got. */
export function homeworkProgress(protocols: Outlined, state: HomeworkState, assignment: number, who: Person): number {
  const terms = assignmentIn(state, assignment);
  const sheet = state.worksheets.get(assignment)?.get(who);
  if (!sheet || !terms || !('task' in terms))
    return participationOf(workIn(state.portfolio, { assignment }).get(who) ?? NO_WORK).participation;
  const { done, size } = worksheetScore(protocols, state, terms.task, sheet);
  // Each mistake lengthens homework that goes on until it is mastered.
  return requiredStreakOf(terms.task) === undefined ? done : done - size;
}
