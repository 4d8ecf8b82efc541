import type { Misconception } from '../../../shared/two-phase-commit/concepts.ts';
import type { Question, PosedQuestion } from '../../../shared/two-phase-commit/questions/question.ts';
import type { Presenter } from '../../questions/presenter.ts';
import PositionView from './PositionView.svelte';
import WitnessGames from './WitnessGames.svelte';
import { explanationWords, misconceptionWords, optionWords, questionWords } from './words.ts';

export default {
  PositionView,
  WitnessGames,
  questionWords,
  optionWords,
  explanationWords,
  misconceptionWords,
} satisfies Presenter<PosedQuestion, Question, Misconception>;
