import type { Misconception } from '#shared/protocols/paxos/questions/concepts.ts';
import { wrongAnswerOf } from '#shared/protocols/paxos/questions/consequence/wrong-answer.ts';
import type { Question, PosedQuestion } from '#shared/protocols/paxos/questions/question.ts';
import type { Presenter } from '#client/learning/questions/presenter.ts';
import Consequence from './Consequence.svelte';
import { inGameQuestionWords, optionFace, pictureOf, pictureOfMove } from './picture.ts';
import Table from './QuestionTable.svelte';
import WitnessGames from './WitnessGames.svelte';
import { explanationWords, misconceptionWords, questionHeading } from './words.ts';

export default {
  pictureOf,
  Table,
  pictureOfMove,
  optionFace,
  WitnessGames,
  hasConsequence: (question, answer) => wrongAnswerOf(question, answer) !== null,
  Consequence,
  questionWords: questionHeading,
  inGameWords: inGameQuestionWords,
  explanationWords,
  misconceptionWords,
} satisfies Presenter<PosedQuestion, Question, Misconception>;
