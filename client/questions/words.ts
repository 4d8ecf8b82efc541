/** The text of generated questions, in the reader's language. A question's own words are empty until they have loaded. */
import { conceptOfMisconception, type Concept, type Misconception } from '../../shared/questions/concepts.ts';
import type { PosedQuestion, Question } from '../../shared/questions/question.ts';
import { m } from '../i18n/generated/messages.js';
import { presenterOf } from './load.ts';
import type { OptionFace } from './presenter.ts';

/** The question itself, for a heading. */
export function questionWords(question: PosedQuestion): string {
  return presenterOf(question.concept)?.questionWords(question) ?? '';
}

export function optionFace(question: PosedQuestion, option: PosedQuestion['options'][number]): OptionFace {
  return presenterOf(question.concept)?.optionFace(question, option) ?? { title: '' };
}

/** A card, a stamp or a notebook, read aloud. */
export function faceWords({ title, detail = '', notebook }: OptionFace): string {
  const face = `${title} ${detail}`.trim();
  if (notebook === undefined) return face;
  const lines = notebook.map(({ label, entry }) => `${label} ${entry === '' ? m.general_empty() : entry}`);
  return `${m.question_notebook({ lines: lines.join(m.list_comma()) })} ${face}`.trim();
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
