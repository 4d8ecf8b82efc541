/** The result of a lesson that was played, computed from its record by the judge. */
import type { SessionRecord } from '../../engine/game/record.ts';
import type { Verdict, RuleId } from '../../engine/game/verdict.ts';
import { hasActed, hasDecidedRight, startOfPlay } from './decisions.ts';
import { gameTimesOf, goalsReached, ownViolations, type LessonRole } from './goals.ts';
import type { Lesson } from './lesson.ts';
import type { WithLessons } from './part.ts';

/** Null for a question that was not answered, or not when it was asked. */
export type AnswerMark = 'right' | 'wrong' | null;

export interface LessonResult {
  /** Milliseconds since 1970. */
  readonly ended: number;
  /** Milliseconds of game time. */
  readonly lasted: number;
  readonly outcome: string;
  /** Which goals of the lesson were reached, in their order. */
  readonly goals: readonly boolean[];
  /** The player's violations, in the judge's order. An army's order counts for both its players. */
  readonly broken: readonly { readonly rule: RuleId; readonly root: boolean }[];
  /** One mark for each question of the lesson. */
  readonly answers: readonly AnswerMark[];
  /** Whether the player did anything at all. Missing in older results. */
  readonly acted?: boolean;
}

/** Fills every field. A field is optional only because older results lack it. */
export function lessonResultOf(
  protocol: WithLessons,
  { goals, decisions = [] }: Pick<Lesson, 'goals' | 'decisions'>,
  role: LessonRole,
  judged: Verdict,
  record: SessionRecord,
  answers: LessonResult['answers'],
): Required<Omit<LessonResult, 'ended'>> {
  const start = startOfPlay(record);
  const verdict = { ...judged, violations: judged.violations.filter(({ seq }) => seq > start) };
  const clock = gameTimesOf(record.events);
  const acted = hasActed(protocol, role, record);
  const reached = goalsReached(protocol, goals, role, verdict, clock, {
    acted,
    decided: hasDecidedRight(protocol, decisions, role, verdict, record),
    answered:
      record.header['scene'] === undefined
        ? answers.findLast((mark) => mark !== null) === 'right'
        : answers.every((mark) => mark === 'right'),
  });
  return {
    lasted: clock.end,
    outcome: verdict.outcome,
    goals: reached.map((one) => one.reached === true),
    broken: ownViolations(role, verdict).map(({ rule, root }) => ({ rule, root })),
    answers,
    acted,
  };
}

/** Ranks by most goals, fewest mistakes, then most right answers. */
export function isBetter(one: LessonResult, other: LessonResult): boolean {
  const a = weightsOf(one);
  const b = weightsOf(other);
  const i = a.findIndex((weight, at) => weight !== b[at]);
  return i !== -1 && (a[i] ?? 0) > (b[i] ?? 0);
}

function weightsOf({ acted, goals, broken, answers }: LessonResult): readonly number[] {
  return [
    // In older results, an attempt without a move can have reached goals.
    acted === false && goals.includes(true) ? 0 : 1,
    goals.filter(Boolean).length,
    -broken.filter(({ root }) => root).length,
    answers.filter((mark) => mark === 'right').length,
  ];
}
