/** The text of questions. A generated one is in the reader's language, and its words are empty until they have loaded. */
import { isOwn, type ClassQuestion, type PosedClassQuestion } from '../../shared/class/model/questions.ts';
import { LOCATED } from '../../shared/protocols.ts';
import { conceptOfMisconception, type Misconception } from '../../shared/questions/concepts.ts';
import type { PosedQuestion } from '../../shared/questions/question.ts';
import { m } from '../i18n/generated/messages.js';
import { firstLine } from '../words/first-line.ts';
import { presenterOf } from './load.ts';
import type { OptionFace } from './presenter.ts';

/** A short first paragraph in which nothing could be Markdown. */
const PLAIN_LEAD = /^(?![-+>#=\s]|\d+[.)])([^\n`*_~[\\&<|]{1,160})(?:\n\s*\n|\n(?=```)|$)/;

/** The most characters in a summary. */
const SUMMARY = 160;

/** An instructor's text, divided into a heading and the Markdown below it. Either may be empty. */
export function splitText(text: string): { readonly lead: string; readonly rest: string } {
  const [whole = '', lead = ''] = PLAIN_LEAD.exec(text) ?? [];
  return { lead, rest: text.slice(whole.length) };
}

/** The question itself, for a heading. `PositionView` shows whatever else belongs to it. */
export function questionWords(question: PosedClassQuestion): string {
  if (isOwn(question)) return splitText(question.text).lead || m.own_question_heading();
  return presenterOf(question.concept)?.questionWords(question) ?? '';
}

/** One line by which a question can be found in a list. */
export function questionSummary(question: PosedClassQuestion): string {
  if (!isOwn(question)) return questionWords(question);
  const letters = Array.from(firstLine(question.text));
  return letters.length > SUMMARY ? `${letters.slice(0, SUMMARY).join('')}…` : letters.join('');
}

export function optionFaces(question: PosedClassQuestion): readonly (OptionFace & { readonly id: string })[] {
  if (isOwn(question)) return question.options.map(({ id, text }) => ({ id, title: text }));
  return question.options.map((option) => ({ id: option.id, ...optionFace(question, option) }));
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

export function explanationWords(question: ClassQuestion): string {
  if (isOwn(question)) return question.explanation.text;
  return presenterOf(question.concept)?.explanationWords(question) ?? '';
}

/** What a student with this misconception believes, as a clause: "a copy of a letter counts twice". */
export function misconceptionWords(misconception: Misconception): string {
  return presenterOf(conceptOfMisconception(LOCATED, misconception))?.misconceptionWords(misconception) ?? '';
}
