import type { Misconception } from '../../../../shared/protocols/paxos/questions/concepts.ts';
import type { Question, PosedQuestion } from '../../../../shared/protocols/paxos/questions/question.ts';
import type { Presenter } from '../../../learning/questions/presenter.ts';
import { inGameWords, optionFace, pictureOf, pictureOfMove } from './picture.ts';
import Table from './QuestionTable.svelte';
import WitnessGames from './WitnessGames.svelte';
import { explanationWords, misconceptionWords, questionWords } from './words.ts';

export default {
  pictureOf,
  Table,
  pictureOfMove,
  optionFace,
  WitnessGames,
  questionWords,
  inGameWords,
  explanationWords,
  misconceptionWords,
} satisfies Presenter<PosedQuestion, Question, Misconception>;
