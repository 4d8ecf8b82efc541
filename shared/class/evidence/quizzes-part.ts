/** The questions that each quiz has posed. Their answers are in the portfolio. */
import type { EvidencePart, QuizzesDeclaration } from './types.ts';
import { withEntry } from '../base/collections.ts';
import type { QuizEntry } from '../base/questions.ts';
import { parseQuizId } from './evidence.ts';

export const quizzesPart: EvidencePart<QuizzesDeclaration> = {
  state: { quizzes: new Map() },
  events: {
    posed({ quizzes }, event) {
      const posed = 'own' in event ? { own: event.own } : { concept: event.concept, seed: event.seed };
      const timed = event.at === undefined ? posed : { ...posed, at: event.at };
      return { quizzes: withEntry(quizzes, event.quiz, [...(quizzes.get(event.quiz) ?? []), timed]) };
    },
    skipped({ quizzes }, { quiz, index }) {
      const posed = (quizzes.get(quiz) ?? []).map((one, i): QuizEntry =>
        i === index ? { ...one, skipped: true } : one,
      );
      return { quizzes: withEntry(quizzes, quiz, posed) };
    },
  },
  trim: ({ quizzes, deleted }) => ({
    quizzes: new Map([...quizzes].filter(([id]) => !deleted.has(parseQuizId(id).who))),
  }),
};
