/** Counts a class's answers to "Is a time chosen?", graded against what each student could know. */
import { gradeGuess, type GuessGrade } from '../../../shared/class/grade-guess.ts';
import { answerIn, TOLD, type Told } from '../../words/told.ts';
import type { AskView } from '../../../shared/wire/class-view.ts';

export interface AnswerCount {
  readonly answer: Told;
  readonly count: number;
  readonly right: number;
  /** Answers that were true, although the student could not know that. */
  readonly lucky: number;
}

export function answerCounts({ guesses, asked, truths }: AskView): readonly AnswerCount[] {
  const places = new Map(asked.map((one) => [one.student, one]));
  return TOLD.map((answer) => {
    const said = answerIn(answer);
    const grades = guesses.flatMap(({ student, guess }) => {
      const place = places.get(student);
      const truth = truths[place?.room ?? ''];
      if (guess.chosen !== said || place === undefined || truth === undefined) return [];
      return [gradeGuess(guess, truth, place.seat).chosen];
    });
    const count = (grade: GuessGrade) => grades.filter((one) => one === grade).length;
    return { answer, count: grades.length, right: count('right'), lucky: count('lucky') };
  });
}
