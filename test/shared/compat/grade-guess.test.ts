import { describe, expect, test } from 'vitest';
import { countGrades, POLL_QUESTIONS } from '../../../shared/compat/poll/guess-grades.ts';
import { gradeGuess as gradeAgainst } from '../../../shared/compat/poll/grade-guess.ts';
import type { PollGuess, GroundTruth } from '../../../shared/class/model/polls.ts';
import type { Seat } from '../../../shared/engine/game/seats.ts';
import { withDeductions } from '../../support/guesses.ts';

const OPEN: GroundTruth = { chosen: [], open: true, known: [], ruledOut: [] };
const CHOSEN: GroundTruth = { chosen: ['06:00'], open: false, known: ['A1', 'P1'] };
const BROKEN: GroundTruth = { chosen: ['06:00', '07:00'], open: false, known: ['P2'] };

const NO: PollGuess = { chosen: false, value: null, open: true, known: [] };
const CANNOT: PollGuess = { chosen: null, value: null, open: null, known: [] };
const YES: PollGuess = { chosen: true, value: '06:00', open: false, known: ['P1'] };

const gradeGuess = (guess: PollGuess, truth: GroundTruth, seat: Seat | null) =>
  gradeAgainst(guess, withDeductions(truth), seat);
const grades = (guess: PollGuess, truth: GroundTruth, seat: Seat | null) => {
  const all = gradeGuess(guess, truth, seat);
  return POLL_QUESTIONS.map((question) => all[question]);
};

describe('grading a student’s guess when no time is chosen', () => {
  test('“cannot tell” is graded right, and a “no” without evidence is graded lucky', () => {
    expect(grades(CANNOT, OPEN, 'P1')).toEqual(['right', null, 'right', null]);
    expect(grades(NO, OPEN, 'P1')).toEqual(['lucky', null, 'lucky', null]);
  });

  test('“no” is right from a player who could rule a choice out', () => {
    const seen = { ...OPEN, ruledOut: ['A1'] } as const;
    expect([NO, CANNOT].map((guess) => gradeGuess(guess, seen, 'A1').chosen)).toEqual(['right', 'missed']);
    expect([NO, CANNOT].map((guess) => gradeGuess(guess, seen, 'A2').chosen)).toEqual(['lucky', 'right']);
  });

  test('naming a chosen time is graded wrong', () => {
    expect(grades(YES, OPEN, 'P1')).toEqual(['wrong', 'wrong', 'wrong', 'wrong']);
  });
});

describe('grading a student’s guess when a time is chosen', () => {
  test.each<[string, PollGuess, Seat | null, readonly unknown[]]>([
    ['who has the proof is right', YES, 'P1', ['right', 'right', 'right', 'right']],
    ['who has it, and cannot tell, has missed it', CANNOT, 'P1', ['missed', null, 'missed', null]],
    ['who has none, and says so, has guessed', { ...YES, known: [] }, 'P2', ['lucky', 'lucky', 'lucky', null]],
    ['who has none cannot tell', CANNOT, 'P2', ['right', null, 'right', null]],
    ['who reads no letters cannot tell, either', CANNOT, null, ['right', null, 'right', null]],
    ['“no” is wrong for everybody', NO, 'P2', ['wrong', null, 'wrong', null]],
    ['an empty line is no answer', { ...YES, value: null }, 'P1', ['right', null, 'right', 'right']],
  ])('%s', (_, guess, seat, expected) => {
    expect(grades(guess, CHOSEN, seat)).toEqual(expected);
  });

  test('for “who knows it?”, naming oneself is right, and correctly naming others is only lucky', () => {
    const known = (...seats: readonly Seat[]) => gradeGuess({ ...YES, known: seats }, CHOSEN, 'P1').known;
    expect([known('P1'), known('P1', 'A1'), known('A1'), known('P1', 'A2')]).toEqual([
      'right',
      'lucky',
      'wrong',
      'wrong',
    ]);
  });

  test('“cannot tell” is right from a player whose proof is in unopened letters', () => {
    expect(grades({ ...CANNOT, unopened: true }, CHOSEN, 'P1')).toEqual(['right', null, 'right', null]);
    expect(grades({ ...YES, unopened: true }, CHOSEN, 'P1')).toEqual(['right', 'right', 'right', 'right']);
  });

  test('a player who got an announcement may answer either “yes” or “cannot tell”', () => {
    const announced = { ...CHOSEN, told: ['P2'] } as const;
    const believes = { ...YES, known: ['P2'] } as const;
    expect(grades(believes, announced, 'P2')).toEqual(['right', 'right', 'right', 'right']);
    expect(grades(CANNOT, announced, 'P2')).toEqual(['right', null, 'right', null]);
    expect(grades(believes, CHOSEN, 'P2')).toEqual(['lucky', 'lucky', 'lucky', 'wrong']);
  });

  test('of two chosen times either is right', () => {
    expect(gradeGuess({ ...YES, value: '07:00' }, BROKEN, 'P2').value).toBe('right');
  });
});

describe('deductions', () => {
  const NONE = { chosen: null, open: null, value: null, toldBy: [] };

  test('a student who can deduce whether more than one time can still be chosen is graded right, not lucky', () => {
    for (const open of [true, false]) {
      const truth = { ...OPEN, open, deduced: { P1: { ...NONE, open } } };
      const graded = [open, null, !open].map((answer) => gradeGuess({ ...CANNOT, open: answer }, truth, 'P1').open);
      expect(graded).toEqual(['right', 'missed', 'wrong']);
    }
  });

  test('“a time is chosen” is graded right if the student’s letters imply it, even without a quorum of votes', () => {
    const truth = { ...CHOSEN, known: [], deduced: { P1: { ...NONE, chosen: true, open: false } } };
    expect(grades(YES, truth, 'P1')).toEqual(['right', 'lucky', 'right', 'right']);
  });

  test('a student may name whoever announced the time to them', () => {
    const truth = { ...CHOSEN, told: ['P2'] } as const;
    const known = (...seats: readonly Seat[]) => gradeGuess({ ...YES, known: seats }, truth, 'P2').known;
    expect([known('A1'), known('A1', 'P1')]).toEqual(['right', 'lucky']);
  });

  test("a sound deduction is right even if somebody else's broken rule makes it false", () => {
    const truth = { ...OPEN, deduced: { P1: { chosen: true, open: false, value: '06:00', toldBy: ['P2'] } } } as const;
    expect(grades(YES, truth, 'P1')).toEqual(['right', 'right', 'right', 'right']);
    expect(grades(CANNOT, truth, 'P1')).toEqual(['right', null, 'right', null]);
    expect(grades(NO, truth, 'P1')).toEqual(['lucky', null, 'lucky', null]);
  });

  test('a pause question begun by an earlier release is graded by that release’s rules', () => {
    expect(gradeAgainst(NO, { ...OPEN, ruledOut: ['A1'] }, 'A1')).toMatchObject({ chosen: 'right', open: 'lucky' });
  });
});

test('the grade totals count only the questions that were asked and answered', () => {
  const all = [gradeGuess(NO, OPEN, 'P1'), gradeGuess(CANNOT, OPEN, 'P2'), gradeGuess(YES, OPEN, 'P3')];
  expect(countGrades(all)).toEqual({
    given: { chosen: 3, value: 1, open: 3, known: 1 },
    right: { chosen: 1, value: 0, open: 1, known: 0 },
    lucky: { chosen: 1, value: 0, open: 1, known: 0 },
  });
});
