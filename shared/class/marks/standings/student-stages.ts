/** Gathers one student's work in a week, from the state alone: the trails stand in for what is on a shelf. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import type { Scope } from '../../base/activities.ts';
import { isOwnAnswer, NO_WORK, scopeKey, workIn } from '../../evidence/evidence.ts';
import { attemptsIn, attemptsOfTrails, type AttemptsByConcept } from '../../evidence/first-attempts.ts';
import { masteredIn, masteryOf } from '../../evidence/mastery.ts';
import type { Stage } from '../../evidence/standing.ts';
import { assignmentIn } from '../../homework/assignments.ts';
import { contentsOf, ownTask, requiredStreakOf } from '../../homework/homework.ts';
import { overdueFor } from '../../homework/overdue-work.ts';
import { isSecondary, type StudentRecord } from '../../people/records/records.ts';
import { markedByCurrentKeys } from '../keys/answer-keys.ts';
import type { MarksState } from '../types.ts';
import { hasTry } from '../whose-work/begun-tries.ts';
import { countedWorkIn } from '../whose-work/counted-work.ts';
import type { Week } from './weeks.ts';

/** A class, as somebody may see it. */
export interface ClassInView {
  readonly protocols: Outlined;
  readonly state: MarksState;
  /** The keys of the scopes whose answers to an instructor's questions are left out. */
  readonly sealed?: readonly string[];
}

/** One pseudonym's work in a sitting or a homework. */
export interface PieceOfWork {
  /** As the gradebook counts meetings, and as the work is stored. */
  readonly scope: Scope;
  readonly stored: Scope;
  readonly who: string;
  /** Another of the student's devices has the exit ticket that counts. */
  readonly skipsTicket: boolean;
  /** How many of its answers were in time, if an unknown device went on after the deadline. */
  readonly inTime?: number | undefined;
}

/** In the order of time: homework comes after the meeting, unless the student began its worksheet before their sitting. */
export function piecesOfWork(viewed: ClassInView, week: Week, record: StudentRecord): readonly PieceOfWork[] {
  const { state } = viewed;
  const sittings = week.sittings.map((meeting) => ({ meeting }));
  const inMeeting = piecesIn(viewed, { meeting: week.meeting }, sittings, record);
  const atHome = week.homework.flatMap((assignment) => piecesIn(viewed, { assignment }, [{ assignment }], record));
  const met = inMeeting[0] && beganAt(state, inMeeting[0]);
  const isEarly = (piece: PieceOfWork): boolean => (beganAt(state, piece) ?? Infinity) < (met ?? -Infinity);
  return [...atHome.filter(isEarly), ...inMeeting, ...atHome.filter((piece) => !isEarly(piece))];
}

/** Of several tries, only the one that counts shows anything. A pseudonym whose ticket is passed over still shows the rest of its meeting, unless it is secondary. */
function piecesIn(
  { protocols, state }: ClassInView,
  scope: Scope,
  storedScopes: readonly Scope[],
  record: StudentRecord,
): readonly PieceOfWork[] {
  const pieces = storedScopes.flatMap((stored) => {
    const key = scopeKey(stored);
    const hasWork = (who: string) => state.trails?.get(key)?.has(who) || state.portfolio.get(key)?.has(who);
    return record.pseudonyms
      .filter(hasWork)
      .map((who) => ({ scope, stored, who, skipsTicket: false, inTime: answersInTime(state, stored, record, who) }))
      .filter(({ inTime }) => inTime !== 0);
  });
  const tries = pieces.length < 2 ? [] : record.pseudonyms.filter((who) => hasTry(state, scope, who));
  if (tries.length < 2) return pieces;
  const counted = countedWorkIn(protocols, state, scope)(record, null).who;
  return pieces.flatMap((piece) => {
    if (piece.who === counted || !tries.includes(piece.who)) return piece;
    return 'meeting' in scope && !isSecondary(record, piece.who) ? { ...piece, skipsTicket: true } : [];
  });
}

function answersInTime(state: MarksState, scope: Scope, record: StudentRecord, who: string): number | undefined {
  return 'assignment' in scope ? overdueFor(state, scope.assignment, record, who)?.answers : undefined;
}

function beganAt(state: MarksState, { stored, who }: PieceOfWork): number | null | undefined {
  if ('meeting' in stored) return (state.term.ended[stored.meeting - 1] ?? state.term).began;
  return state.worksheets.get(stored.assignment)?.get(who)?.at;
}

export function stagesOf(viewed: ClassInView, week: Week, record: StudentRecord): readonly Stage[] {
  const pieces = piecesOfWork(viewed, week, record);
  return pieces.flatMap((piece) => {
    const { scope } = piece;
    const stages = attemptsOf(viewed, piece).map((attempts) => ({ week: week.meeting, scope, attempts }));
    // Nothing says which of a student's devices was used last, so mastery on any of them comes after them all.
    const devices = pieces.filter((other) => scopeKey(other.scope) === scopeKey(scope));
    const mastered = piece === devices.at(-1) ? devices.flatMap((one) => masteredBy(viewed.state, one)) : [];
    return mastered.length === 0 ? stages : [...stages, { week: week.meeting, scope, attempts: new Map(), mastered }];
  });
}

/** The answers to an instructor's questions come last, so that shelving, which sets them apart, changes nothing. */
function attemptsOf(
  { protocols, state, sealed }: ClassInView,
  { stored, who, skipsTicket, inTime }: PieceOfWork,
): readonly AttemptsByConcept[] {
  const key = scopeKey(stored);
  const evidence = (state.portfolio.get(key)?.get(who) ?? NO_WORK).evidence.slice(0, inTime);
  const { trails = {}, own = [] } = state.trails?.get(key)?.get(who) ?? {};
  const ownAnswers = [...markedByCurrentKeys(state, stored, own), ...evidence.filter(isOwnAnswer)];
  const loaded = [...evidence.filter((one) => !isOwnAnswer(one)), ...(sealed?.includes(key) ? [] : ownAnswers)];
  const all = [attemptsOfTrails(trails), attemptsIn(protocols, loaded)];
  return (skipsTicket ? all.map(withoutTicket) : all).filter(({ size }) => size > 0);
}

function withoutTicket(attempts: AttemptsByConcept): AttemptsByConcept {
  const rest = [...attempts].map(([concept, all]) => [concept, all.filter(({ isInTicket }) => !isInTicket)] as const);
  return new Map(rest.filter(([, all]) => all.length > 0));
}

function masteredBy(state: MarksState, { stored, who, inTime }: PieceOfWork): readonly Concept[] {
  if ('meeting' in stored) return [];
  const assignment = assignmentIn(state, stored.assignment);
  const sheet = state.worksheets.get(stored.assignment)?.get(who);
  if (assignment === null || !('task' in assignment) || sheet === undefined) return [];
  const inARow = requiredStreakOf(assignment.task);
  if (inARow === undefined) return [];
  const { concepts } = contentsOf(ownTask(assignment.task, sheet.concepts));
  const { evidence, shelved } = workIn(state.portfolio, stored).get(who) ?? NO_WORK;
  // Such homework is shelved only once all its concepts are mastered.
  return shelved ? concepts : masteredIn(masteryOf(concepts, inARow, evidence.slice(0, inTime), sheet.carried));
}
