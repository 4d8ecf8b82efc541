/** The text of two-phase commit's generated questions, in the reader's language. */
import type { Misconception } from '../../../../shared/protocols/two-phase-commit/concepts.ts';
import type { PosedQuestion, Question } from '../../../../shared/protocols/two-phase-commit/questions/question.ts';
import { messageFor } from '../../../ui/words/by-id.ts';
import { listed } from '../../../ui/words/text.ts';
import { cast } from '../cast.ts';

export function questionWords({ prompt }: PosedQuestion): string {
  return messageFor(`tpc_question_ask_${prompt.form}`, { who: 'general' in prompt ? cast.label(prompt.general) : '' });
}

export function explanationWords({ explanation: { reason } }: Question): string {
  return messageFor(`tpc_question_why_${reason.code}`, { who: listed(reason.seats.map(cast.label)) });
}

export function misconceptionWords(misconception: Misconception): string {
  return messageFor(`tpc_question_belief_${misconception}`);
}
