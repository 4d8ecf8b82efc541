/** Works out what a student must be told when their other device has changed the quiz on this one's screen. */
import { unansweredSkips, type QuizCommand } from '#shared/class/base/questions.ts';
import type { QuizQuestion, QuizView } from '#shared/class/evidence/quiz.ts';

export type NumberedQuestion = QuizQuestion & { readonly number: number };

/** `answered`: the question on screen was answered there. `last-answered`: so was the one that has just left the screen. */
export type QuizNews = 'answered' | 'last-answered' | 'moved-on';

interface OwnDoings {
  /** The commands that this device has sent, including those whose reply was lost. */
  readonly sent: readonly QuizCommand[];
  /** The student has asked here to leave the question that was on screen. */
  readonly hasLeft: boolean;
  /** They are going through their skipped questions, which needn't follow each other. */
  readonly isRevisiting: boolean;
}

/** `before` and `after` are the question on screen, if any. Null if this device's own doings explain the change. */
export function quizNews(
  quiz: QuizView,
  before: NumberedQuestion | null,
  after: NumberedQuestion | null,
  { sent, hasLeft, isRevisiting }: OwnDoings,
): QuizNews | null {
  const isReplaced = before !== null && before.id !== after?.id;
  if (isReplaced && before.answer === null && !unansweredSkips(quiz).some(({ id }) => id === before.id))
    return 'last-answered';
  const isOwnAnswer = sent.some(
    (one) => one.type === 'pick' && one.question === after?.id && one.option === after.answer,
  );
  if (after !== null && after.answer !== null && !isOwnAnswer) return 'answered';
  if (!isReplaced || isRevisiting) return null;
  const hasJumped = after !== null && after.number > before.number + 1;
  return hasLeft && !hasJumped ? null : 'moved-on';
}
