/** The text of generated questions, in the reader's language. A question's own words are empty until they have loaded. */
import { conceptOfMisconception, type Concept, type Misconception } from '../../shared/questions/concepts.ts';
import type { PosedQuestion, Question } from '../../shared/questions/question.ts';
import { m } from '../i18n/generated/messages.js';
import { presenterOf } from './load.ts';

/** The question itself, for a heading. */
export function questionWords(question: PosedQuestion): string {
  return presenterOf(question.concept)?.questionWords(question) ?? '';
}

/** An option's text. A move has two lines, separated by a line break. */
export function optionWords(question: PosedQuestion, option: PosedQuestion['options'][number]): string {
  return presenterOf(question.concept)?.optionWords(question, option) ?? '';
}

/** Says whether the answer is right, and names the right one if it is not. */
export function resultWords(question: Question, answer: string): string {
  const key = question.options.find(({ id }) => id === question.key);
  if (key === undefined || answer === key.id) return m.question_right();
  return m.question_wrong({ answer: optionWords(question, key).replace('\n', ' · ') });
}

export function explanationWords(question: Question): string {
  return presenterOf(question.concept)?.explanationWords(question) ?? '';
}

/** What a student with this misconception believes, as a clause: "a copy of a letter counts twice". */
export function misconceptionWords(misconception: Misconception): string {
  return presenterOf(conceptOfMisconception(misconception))?.misconceptionWords(misconception) ?? '';
}

export function conceptWords(concept: Concept): string {
  return m[`concept_${concept}`]();
}
