import { describe, expect, test } from 'vitest';
import type { StudentActivity } from '#shared/class/marks/games/activity-by-person.ts';
import { assignmentGrade, classGrade, type GradedGame } from '#shared/class/marks/single-grade.ts';
import type { GuessGrades } from '#shared/class/meetings/polls/polls.ts';
import type { LessonResult } from '#shared/learning/lessons/result.ts';

const game = (round: number, rest: Partial<StudentActivity> = {}): GradedGame => ({
  round,
  activity: [{ student: 's1', acted: true, broken: 0, lasted: 60_000, ...rest }],
});
const RIGHT: GuessGrades = { chosen: 'right', value: 'right', open: 'right', known: 'right' };
const ask = (grades: GuessGrades | null, on = false) => ({
  on,
  asked: [{ student: 's1' }],
  guesses: [{ student: 's2', grades: RIGHT }, ...(grades === null ? [] : [{ student: 's1', grades }])],
});

describe('the legacy grade for a class', () => {
  test('is 100 for a student who played every round, answered correctly and broke no rule', () => {
    const { grade, parts, standing, lasted } = classGrade('s1', [game(1), game(2)], [ask(RIGHT)]);
    expect([grade, standing, lasted]).toEqual([100, 'active', 120_000]);
    expect(parts.map(({ points }) => points)).toEqual([40, 40, 20]);
  });

  test.each([
    ['one of two rounds', [game(1), game(2, { acted: false })], [ask(RIGHT)], [20, 40, 20]],
    ['two games in one round are one round', [game(1), game(1, { acted: false })], [ask(RIGHT)], [40, 40, 20]],
    ['half of the answers', [game(1)], [ask({ ...RIGHT, value: 'wrong', open: 'wrong' })], [40, 20, 20]],
    ['who answers nothing has the two wrong that everybody is asked', [game(1)], [ask(RIGHT), ask(null)], [40, 27, 20]],
    ['what nobody answered does not count', [game(1)], [ask(RIGHT), { ...ask(null), guesses: [] }], [40, 40, 20]],
    [
      'what only happens to be true counts for nothing',
      [game(1)],
      [ask({ chosen: 'lucky', value: null, open: 'right', known: null })],
      [40, 20, 20],
    ],
    ['one that is still asked does not count', [game(1)], [ask(RIGHT), ask(null, true)], [40, 40, 20]],
    ['each broken rule costs a quarter', [game(1, { broken: 1 })], [ask(RIGHT)], [40, 40, 15]],
    ['never less than nothing', [game(1, { broken: 9 })], [ask(RIGHT)], [40, 40, 0]],
    ['nothing was asked', [game(1), game(2, { acted: false })], [], [33, 0, 33]],
  ])('gives the expected points in this case: %s', (_, games, asks, points) => {
    const { grade, parts } = classGrade('s1', games, asks);
    expect(parts.map((part) => part.points)).toEqual(points);
    expect(grade).toBe(points.reduce((one, other) => one + other));
  });

  test('is 100 for a student who played when no question was asked', () => {
    expect(classGrade('s1', [game(1)], []).grade).toBe(100);
  });

  test('is 0 for an idle, unseated or absent student, each with their own status', () => {
    expect(classGrade('s1', [game(1, { acted: false })], [ask(RIGHT)])).toMatchObject({ grade: 0, standing: 'idle' });
    expect(classGrade('s2', [game(1)], [ask(RIGHT)])).toMatchObject({ grade: 0, standing: 'unseated' });
    expect(classGrade(null, [game(1)], [ask(RIGHT)])).toMatchObject({ grade: 0, standing: 'absent' });
  });
});

describe('the legacy grade for an assignment', () => {
  const result = (rest: Partial<LessonResult> = {}): LessonResult => ({
    ended: 0,
    lasted: 60_000,
    outcome: 'consensus',
    goals: [true, true],
    broken: [],
    answers: ['right'],
    acted: true,
    ...rest,
  });
  const grade = (best: LessonResult | null, attempts = 1) => assignmentGrade(attempts, best, 1, 0);

  test('is the share of goals reached and questions answered correctly', () => {
    expect(grade(result()).grade).toBe(100);
    expect(grade(result({ goals: [true, false] }))).toMatchObject({
      grade: 67,
      parts: [
        { what: 'goals', count: 1, all: 2, points: 33 },
        { what: 'answers', count: 1, all: 1, points: 34 },
      ],
    });
    expect(grade(result({ goals: [false, false], answers: [null] })).grade).toBe(0);
  });

  test('is 0 for a student who made no move, finished no attempt or never tried', () => {
    const idle = result({ goals: [false, false], acted: false });
    expect(grade(idle)).toMatchObject({ grade: 0, standing: 'idle' });
    // An older result does not say.
    const { ended, lasted, outcome, goals, broken, answers } = idle;
    expect(grade({ ended, lasted, outcome, goals, broken, answers })).toMatchObject({ grade: 0, standing: 'idle' });
    expect(grade(null)).toMatchObject({ grade: 0, standing: 'open' });
    expect(grade(null, 0)).toMatchObject({ grade: 0, standing: 'absent' });
  });
});
