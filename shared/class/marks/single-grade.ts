/** The single grade from 0 to 100 that earlier releases gave, with its breakdown. Exports still have its columns. */
import type { Grade, GradePart, GradeStanding } from '../evidence/mark-pair.ts';
import type { LessonResult } from '../../learning/lessons/result.ts';
import type { Student } from '../base/people.ts';
import type { StudentActivity } from './games/activity-by-person.ts';
import { POLL_QUESTIONS, type PollView } from '../meetings/polls/polls.ts';

export const GRADE_WEIGHTS = { part: 40, answers: 40, rules: 20 } as const;
/** With this many broken rules, the `rules` part earns no points. */
const MAX_BROKEN = 4;

export interface GradedGame {
  readonly round: number;
  readonly activity: readonly StudentActivity[];
}

export function classGrade(student: Student | null, games: readonly GradedGame[], asks: readonly PollView[]): Grade {
  const own = games.flatMap(({ round, activity }) =>
    activity.filter((one) => one.student === student).map((one) => ({ round, ...one })),
  );
  const rounds = new Set(own.map(({ round }) => round)).size;
  const acted = new Set(own.filter((one) => one.acted).map(({ round }) => round)).size;
  const broken = sum(own.map((one) => one.broken));
  const answers = countPollAnswers(student, asks);
  const standing = student === null ? 'absent' : rounds === 0 ? 'unseated' : acted === 0 ? 'idle' : 'active';
  // If nothing was asked, the other parts are scaled up to total 100.
  const scale = answers.all === 0 ? 100 / (GRADE_WEIGHTS.part + GRADE_WEIGHTS.rules) : 1;
  const worth = (weight: number, share: number) => (standing === 'active' ? Math.round(weight * share) : 0);
  return graded(standing, sum(own.map(({ lasted }) => lasted)), [
    { what: 'part', count: acted, all: rounds, points: worth(GRADE_WEIGHTS.part * scale, acted / rounds) },
    {
      what: 'answers',
      ...answers,
      points: answers.all === 0 ? 0 : worth(GRADE_WEIGHTS.answers, answers.count / answers.all),
    },
    {
      what: 'rules',
      count: broken,
      all: MAX_BROKEN,
      points: worth(GRADE_WEIGHTS.rules * scale, Math.max(0, 1 - broken / MAX_BROKEN)),
    },
  ]);
}

/** A question counts once it has ended, if at least one student answered it. */
function isCounted({ on, guesses }: Pick<PollView, 'on' | 'guesses'>): boolean {
  return !on && guesses.length > 0;
}

/** Only asked questions count. Everybody gets at least the same two questions, and not answering counts as both wrong. */
const AT_LEAST = 2;

export function countPollAnswers(student: Student | null, asks: readonly PollView[]): Pick<GradePart, 'count' | 'all'> {
  const parts = asks.filter(isCounted).flatMap(({ asked, guesses }) => {
    if (!asked.some((one) => one.student === student)) return [];
    const grades = guesses.find((one) => one.student === student)?.grades;
    if (grades === undefined) return [{ count: 0, all: AT_LEAST }];
    const given = POLL_QUESTIONS.filter((question) => grades[question] !== null);
    return [{ count: given.filter((question) => grades[question] === 'right').length, all: given.length }];
  });
  return { count: sum(parts.map(({ count }) => count)), all: sum(parts.map(({ all }) => all)) };
}

/** `best`: the result of the best attempt, or null if none is finished. `lasted`: the total of all attempts. */
export function assignmentGrade(attempts: number, best: LessonResult | null, assigned: number, lasted: number): Grade {
  // An attempt that played the assignment's `script` may have other questions than the assigned one.
  const questions = best?.answers.length ?? assigned;
  const goals = best?.goals ?? [];
  const reached = goals.filter(Boolean).length;
  const right = best?.answers.filter((mark) => mark === 'right').length ?? 0;
  // Older results have no `acted`. For them, a reached goal shows that the player acted.
  const acted = best?.acted ?? reached > 0;
  const standing = attempts === 0 ? 'absent' : best === null ? 'open' : acted ? 'active' : 'idle';
  const total = standing === 'active' ? Math.round((100 * (reached + right)) / (goals.length + questions)) : 0;
  const forGoals = right === 0 ? total : Math.round((100 * reached) / (goals.length + questions));
  return graded(standing, lasted, [
    { what: 'goals', count: reached, all: goals.length, points: standing === 'active' ? forGoals : 0 },
    { what: 'answers', count: right, all: questions, points: standing === 'active' ? total - forGoals : 0 },
  ]);
}

function graded(standing: GradeStanding, lasted: number, parts: readonly GradePart[]): Grade {
  return { standing, grade: sum(parts.map(({ points }) => points)), parts, lasted };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((one, other) => one + other, 0);
}
