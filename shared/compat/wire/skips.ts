/** A client before wire version 11 knows only a quiz's current question, so those that a page has skipped come to it last. */
import { unansweredSkips } from '../../class/model/questions.ts';
import type { QuizView } from '../../class/questions/quiz.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { SKIPS_SINCE } from './versions.ts';

/** `picked`: the id of the question that the client has just answered. */
export function quizForVersion(quiz: QuizView, version: number, picked?: string): QuizView {
  const { skipped, ...known } = quiz;
  if (version >= SKIPS_SINCE || skipped === undefined) return quiz;
  const blank = unansweredSkips(quiz);
  const isAtEnd = quiz.answered + blank.length >= quiz.size;
  const shown = picked === undefined ? isAtEnd && blank[0] : skipped.find(({ id }) => id === picked);
  return shown ? { ...known, current: { id: shown.id, question: shown.question, answer: shown.answer } } : known;
}

export function withoutSkips(view: ClassView, version: number): ClassView {
  return view.role === 'student' && view.quiz?.skipped ? { ...view, quiz: quizForVersion(view.quiz, version) } : view;
}
