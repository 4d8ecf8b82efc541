/**
 * Moves finished work from a class's state to shelves: one cache for each meeting and assignment, loaded only when
 * details are requested. Unfinished homework stays in the state, because a deadline can always be extended.
 */
import type { Outlined } from '../../engine/game/outline.ts';
import { withCurrentKeys } from './keys/answer-keys.ts';
import { assignmentIn } from '../homework/assignments.ts';
import {
  firstAttempts,
  isOwnAnswer,
  isUnanswered,
  parseQuizId,
  scopeKey,
  withShelvedActivities,
  workIn,
  type ShelvedTrails,
  type Work,
} from '../evidence/evidence.ts';
import type { Scope } from '../base/activities.ts';
import { marksOf } from '../evidence/work-marks.ts';
import { withEntry, withoutEntry } from '../base/collections.ts';
import type { Quizzes } from '../base/questions.ts';
import { worksheetScore } from '../homework/worksheet-score.ts';
import { lastMeeting, sittingOf } from '../meetings/sittings.ts';
import { attemptsIn, withAttempts } from '../evidence/first-attempts.ts';
import { overdueOf } from '../homework/overdue-work.ts';
import type { MarksState } from './types.ts';

export interface ArchiveShelf {
  /** By student or person. */
  readonly work: ReadonlyMap<string, Work>;
  readonly quizzes: Quizzes;
}

export const EMPTY_SHELF: ArchiveShelf = { work: new Map(), quizzes: new Map() };

export function scopesOf({ sitting, assignments }: Pick<MarksState, 'sitting' | 'assignments'>): readonly Scope[] {
  return [
    ...Array.from({ length: sitting }, (_, i) => ({ meeting: i + 1 })),
    ...assignments.map((_, i) => ({ assignment: i + 1 })),
  ];
}

/** The scope's work that is ready to be shelved. The previous meeting's stays, because the current one and its homework read it. */
export function workToArchive(protocols: Outlined, state: MarksState, scope: Scope): ArchiveShelf | null {
  if ('meeting' in scope && isRecent(state, scope.meeting)) return null;
  const isSettled = ([who, own]: readonly [string, Work]) =>
    'meeting' in scope || isFinal(protocols, state, scope, who, own);
  const work = new Map([...workIn(state.portfolio, scope)].filter(isSettled));
  if (work.size === 0) return null;
  const quizzes = [...state.quizzes].filter(([id]) => {
    const { key, who } = parseQuizId(id);
    return key === scopeKey(scope) && ('meeting' in scope || work.has(who));
  });
  return { work, quizzes: new Map(quizzes) };
}

/** Whether a sitting is too recent to shelve. Once false, it must stay false, because a lost shelf is rebuilt by this rule. */
function isRecent(state: MarksState, sitting: number): boolean {
  return sitting === state.sitting || sittingOf(state, sitting).meeting >= lastMeeting(state) - 1;
}

/** Adds newly settled work to a shelf. Adding the same work again changes nothing. */
export function addToShelf({ deleted }: MarksState, shelf: ArchiveShelf, settled: ArchiveShelf): ArchiveShelf {
  const work = new Map(shelf.work);
  for (const [who, own] of settled.work) work.set(who, joined(work.get(who), own));
  return {
    work: new Map([...work].filter(([who]) => !deleted.has(who))),
    quizzes: new Map([...shelf.quizzes, ...settled.quizzes].filter(([id]) => !deleted.has(parseQuizId(id).who))),
  };
}

/** Removes what is now on the shelf, which was written when the log had `length` lines. Work that has changed since stays. */
export function withoutArchived<State extends MarksState>(
  protocols: Outlined,
  state: State,
  scope: Scope,
  settled: ArchiveShelf,
  length: number,
): State {
  const work = new Map(workIn(state.portfolio, scope));
  const key = scopeKey(scope);
  const trails = new Map(state.trails?.get(key));
  for (const [who, own] of work) {
    if (settled.work.get(who) !== own) continue;
    const earlier = trails.get(who);
    if ('meeting' in scope) trails.set(who, { ...withTrailsOf(protocols, own, earlier), ...partTaken(own, earlier) });
    else if (own.evidence.length > 0) trails.set(who, withTrailsOf(protocols, own, earlier));
    if ('meeting' in scope) work.delete(who);
    else
      work.set(who, {
        evidence: [],
        activities: own.activities,
        shelved: summaryOf(protocols, state, scope, who, own),
      });
  }
  return {
    ...state,
    portfolio: withEntry(state.portfolio, key, work),
    trails: withEntry(state.trails, key, trails),
    quizzes: new Map([...state.quizzes].filter(([id]) => !settled.quizzes.has(id))),
    shelves: withEntry(state.shelves, key, length),
  };
}

function withTrailsOf(protocols: Outlined, { evidence }: Work, earlier: ShelvedTrails | undefined): ShelvedTrails {
  const own = [...(earlier?.own ?? []), ...evidence.filter((one) => isOwnAnswer(one) && one.concept !== null)];
  const others = evidence.filter((one) => !isOwnAnswer(one));
  return { trails: withAttempts(earlier?.trails ?? {}, attemptsIn(protocols, others)), ...(own.length > 0 && { own }) };
}

function partTaken(work: Work, earlier: ShelvedTrails | undefined): Omit<ShelvedTrails, 'trails'> {
  const { activities, excused } = withShelvedActivities(work, earlier);
  const answers = work.evidence.filter((one) => one.ticket && !isUnanswered(one)).length;
  return { activities, ...(excused && { excused }), ticketAnswers: answers + (earlier?.ticketAnswers ?? 0) };
}

/** The state with all the work on this scope, which then needs no trails. */
export function withWork<State extends MarksState>(state: State, scope: Scope, work: ReadonlyMap<string, Work>): State {
  const key = scopeKey(scope);
  const trails = state.trails && withoutEntry(state.trails, key);
  return { ...state, portfolio: withEntry(state.portfolio, key, work), ...(trails && { trails }) };
}

export function withShelfRecalled<State extends MarksState>(state: State, scope: Scope, shelf: ArchiveShelf): State {
  const own = workIn(state.portfolio, scope);
  const all = addToShelf(state, shelf, { work: own, quizzes: state.quizzes });
  // For homework, keep the order in which the state lists the people.
  const work = 'meeting' in scope ? all.work : new Map([...own].map(([who, one]) => [who, all.work.get(who) ?? one]));
  const whole = { ...withWork(state, scope, work), quizzes: all.quizzes };
  return 'meeting' in scope ? withCurrentKeys(whole, scope) : whole;
}

/** Whether no more evidence can follow: a lesson counts only the first attempt, and a worksheet ends with its last question. */
function isFinal(
  protocols: Outlined,
  state: MarksState,
  scope: { readonly assignment: number },
  who: string,
  work: Work,
): boolean {
  if (work.evidence.length === 0) return false;
  // Late answers must stay apart from the others, because an extension can make them count.
  if (work.evidence.length > (overdueOf(state, scope.assignment, who)?.answers ?? Infinity)) return false;
  const assignment = assignmentIn(state, scope.assignment);
  if (assignment === null || !('task' in assignment)) return true;
  // Other tasks are never final: an instructor's key can be corrected, and an exam is only part of its worksheet.
  if (assignment.task.kind !== 'questions') return false;
  const sheet = state.worksheets.get(scope.assignment)?.get(who);
  const score = sheet && worksheetScore(protocols, state, assignment.task, sheet);
  return score ? score.done >= score.size : work.evidence.length >= assignment.task.count;
}

function summaryOf(
  protocols: Outlined,
  state: MarksState,
  scope: { readonly assignment: number },
  who: string,
  work: Work,
) {
  const assignment = assignmentIn(state, scope.assignment);
  const sheet = state.worksheets.get(scope.assignment)?.get(who);
  if (assignment === null || !('task' in assignment) || sheet === undefined) {
    const right = work.evidence.filter((one) => one.right).length;
    return { understanding: marksOf(protocols, work).understanding, answered: work.evidence.length, right };
  }
  const { grade, done, right } = worksheetScore(protocols, state, assignment.task, sheet);
  return { understanding: grade, answered: done, right };
}

/** Merges shelved and unshelved work. Both can exist, as an unreadable game is marked later and an excuse can come at any time. */
function joined(shelved: Work | undefined, own: Work): Work {
  if (shelved === undefined) return own;
  return {
    ...(shelved.solutions && { solutions: shelved.solutions }),
    ...((shelved.misses ?? own.misses) && { misses: { ...shelved.misses, ...own.misses } }),
    evidence: firstAttempts(shelved.evidence, own.evidence),
    ...withShelvedActivities(own, shelved),
  };
}
