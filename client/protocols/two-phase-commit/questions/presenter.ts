import type { Misconception } from '#shared/protocols/two-phase-commit/concepts.ts';
import type { Question, PosedQuestion } from '#shared/protocols/two-phase-commit/questions/question.ts';
import type { Presenter } from '#client/learning/questions/presenter.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { listed } from '#client/ui/words/text.ts';
import { cast } from '../cast.ts';
import { optionFace, pictureOf, pictureOfMove } from './picture.ts';
import WitnessGames from './WitnessGames.svelte';

function questionWords({ prompt }: PosedQuestion): string {
  return messageFor(`tpc_question_ask_${prompt.form}`, { who: 'general' in prompt ? cast.label(prompt.general) : '' });
}

function explanationWords({ explanation: { reason } }: Question): string {
  return messageFor(`tpc_question_why_${reason.code}`, { who: listed(reason.seats.map(cast.label)) });
}

function misconceptionWords(misconception: Misconception): string {
  return messageFor(`tpc_question_belief_${misconception}`);
}

export default {
  pictureOf,
  pictureOfMove,
  optionFace,
  WitnessGames,
  questionWords,
  explanationWords,
  misconceptionWords,
} satisfies Presenter<PosedQuestion, Question, Misconception>;
