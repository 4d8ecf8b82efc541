/** Paxos's exam. Its questions give only the facts that bear on them. */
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

function examPicture(question: Question): Picture | null {
  const { prompt, position } = question;
  const picture = pictureOf(question);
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
