/** Paxos's exam. It shows a question as the core path would: with only the letters that bear on it. */
import type { Letter } from '../../../../shared/protocols/paxos/letters.ts';
import { CONCEPTS } from '../../../../shared/protocols/paxos/questions/concepts.ts';
import { generateQuestion } from '../../../../shared/protocols/paxos/questions/generate.ts';
import type { Question } from '../../../../shared/protocols/paxos/questions/question.ts';
import type { DrawExam } from '../../../learning/course/exam.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { terms } from '../../../platform/i18n/terms.svelte.ts';
import type { Picture } from '../../../learning/questions/presenter.ts';
import { pictureOf } from '../questions/picture.ts';
import { cast } from '../words/cast.ts';
import { examQuestions, itemTeaching } from './exam-questions.ts';

/** Within one round, a promise implies its prepare, and an acceptance settles more than the promises before it. */
function tellingLetters({ prompt, position: { letters, seat } }: Question): readonly Letter[] {
  if (new Set(letters.map((letter) => 'n' in letter && letter.n)).size > 1) return letters;
  const isAccepted = prompt.form === 'is-chosen' && letters.some(({ kind }) => kind === 'accepted');
  return letters.filter(({ kind, from }) =>
    isAccepted ? kind === 'accept' || kind === 'accepted' : kind !== 'prepare' || from !== seat,
  );
}

function examPicture(question: Question): Picture | null {
  const { prompt, position } = question;
  const picture = pictureOf({ ...question, position: { ...position, letters: tellingLetters(question) } });
  const who = cast.label(position.seat);
  const term = cast.term(position.seat);
  const you = terms.textbook ? m.question_you({ who, armies: position.armies }) : m.exam_you({ who, term });
  return picture && { ...picture, setting: prompt.form === 'allowed-times' ? [you, m.question_wish(prompt)] : [you] };
}

export const drawExam: DrawExam = (seed, short) => {
  const questions = short ? examQuestions(seed) : CONCEPTS.map((concept) => generateQuestion(concept, seed));
  return questions.map((question) => ({
    question,
    picture: () => examPicture(question),
    taughtBy: itemTeaching(question),
  }));
};
