/** The text of questions. A generated one is in the reader's language, and its words are empty until they have loaded. */
import {
  isOwn,
  type ClassQuestion,
  type PosedClassQuestion,
  type PosedOwnQuestion,
} from '#shared/class/base/questions.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import {
  conceptOfMisconception,
  protocolOfTopic,
  type Misconception,
  type Concept,
} from '#shared/learning/questions/concepts.ts';
import type { Question } from '#shared/learning/questions/question.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';
import { isolated } from '../../platform/i18n/direction.ts';
import { m } from '#messages';
import { sentences } from '../../ui/words/text.ts';
import { optionLetter } from '../../ui/words/discussion.ts';
import { firstLine } from '../../ui/words/first-line.ts';
import type { OptionFace, Presenter } from './presenter.ts';
import { hasFormula, withoutPictures } from '../../ui/words/formulas.ts';

export type QuestionProtocols = readonly {
  readonly outline: Outline;
  readonly full: Lazy<{ readonly presenter?: Presenter }>;
}[];

/** Reactive. If the concept's protocol hasn't loaded yet, this starts loading it, and `PositionView` reports a failure. */
export function presenterOf(protocols: QuestionProtocols, concept: Concept): Presenter | undefined {
  const { full } = protocolOfTopic(protocols, concept);
  if (full.value === undefined) full.prefetch();
  return full.value?.presenter;
}

/** A short first paragraph in which nothing could be Markdown. */
const PLAIN_LEAD = /^(?![-+>#=\s]|\d+[.)])([^\n`*_~[\\&<|]{1,160})(?:\n\s*\n|\n(?=```)|$)/;

const SUMMARY = 160;

/** An instructor's text, divided into a heading and the Markdown below it. Either may be empty. */
export function splitText({ text, rich = false }: PosedOwnQuestion): { readonly lead: string; readonly rest: string } {
  const [whole = '', lead = ''] = PLAIN_LEAD.exec(text) ?? [];
  return rich && hasFormula(lead) ? { lead: '', rest: text } : { lead, rest: text.slice(whole.length) };
}

/** The question itself, for a heading. `PositionView` shows whatever else belongs to it. */
export function questionWords(protocols: QuestionProtocols, question: PosedClassQuestion): string {
  if (isOwn(question)) return isolated(splitText(question).lead) || m.own_question_heading();
  return presenterOf(protocols, question.concept)?.questionWords(question) ?? '';
}

/** One line by which a question can be found in a list. */
export function questionSummary(protocols: QuestionProtocols, question: PosedClassQuestion): string {
  if (!isOwn(question)) return questionWords(protocols, question);
  const letters = Array.from(firstLine(question.text));
  return letters.length > SUMMARY ? `${letters.slice(0, SUMMARY).join('')}…` : letters.join('');
}

export function optionFaces(
  protocols: QuestionProtocols,
  question: PosedClassQuestion,
): readonly (OptionFace & { readonly id: string })[] {
  if (isOwn(question)) return question.options.map(({ id, text }) => ({ id, title: withoutPictures(text) }));
  const presenter = presenterOf(protocols, question.concept);
  return question.options.map((option) => ({ id: option.id, title: '', ...presenter?.optionFace(question, option) }));
}

/** The letter that labels an option. It skips any letters that the question's protocol uses as names. */
export function optionLabel(protocols: QuestionProtocols, question: PosedClassQuestion, option: string): string {
  return optionLetter(question, option, isOwn(question) ? [] : presenterOf(protocols, question.concept)?.names);
}

function optionLine(protocols: QuestionProtocols, question: PosedClassQuestion, option: string): string {
  const whole = optionSpeech(optionFaces(protocols, question).find(({ id }) => id === option) ?? { title: '' });
  return whole.includes('\n') ? `${firstLine(whole)}…` : whole;
}

/** Gives the right option's letter and what it says. Show it with `AnswerText`, because it may hold a formula. */
export function answerWords(protocols: QuestionProtocols, question: ClassQuestion): string {
  const letter = optionLabel(protocols, question, question.key);
  const words = optionLine(protocols, question, question.key).replace(/[.。]$/, '');
  return words === '' ? m.question_answer_letter({ letter }) : m.question_answer_words({ letter, words });
}

/** A one-line summary of an option. An option that is only a picture is named by its position in the list. */
export function optionSummary(protocols: QuestionProtocols, question: PosedClassQuestion, option: string): string {
  const number = question.options.findIndex(({ id }) => id === option) + 1;
  return optionLine(protocols, question, option) || m.question_option_number({ number });
}

/** The spoken text of a card, a stamp or a notebook. */
export function optionSpeech({ title, detail = '', notebook }: OptionFace): string {
  const face = `${title} ${detail}`.trim();
  if (notebook === undefined) return face;
  const lines = notebook.map(({ label, entry }) => `${label} ${entry === '' ? m.general_empty() : entry}`);
  return sentences([m.question_notebook({ lines: lines.join(m.list_comma()) }), face]);
}

export function explanationWords(protocols: QuestionProtocols, question: ClassQuestion): string {
  if (isOwn(question)) return question.explanation.text;
  return presenterOf(protocols, question.concept)?.explanationWords(question) ?? '';
}

/** What a student with this misconception believes, as a clause: "a copy of a letter counts twice". */
export function misconceptionWords(protocols: QuestionProtocols, misconception: Misconception): string {
  return (
    presenterOf(protocols, conceptOfMisconception(protocols, misconception))?.misconceptionWords(misconception) ?? ''
  );
}

/** The misconception that a wrong answer suggests. Empty if the page shows the answer's consequence instead. */
export function beliefWords(protocols: QuestionProtocols, question: ClassQuestion, answer: string): string {
  if (isOwn(question) || presenterOf(protocols, question.concept)?.hasConsequence?.(question, answer)) return '';
  const misconception = question.explanation.misconceptions[answer];
  return misconception ? m.question_belief({ belief: misconceptionWords(protocols, misconception) }) : '';
}

/** Feedback on an answer: the misconception that a wrong one suggests, and then why the key is right. */
export function feedbackWords(protocols: QuestionProtocols, question: Question, answer: string): string {
  const misconception = question.explanation.misconceptions[answer];
  const belief = misconception && m.question_belief({ belief: misconceptionWords(protocols, misconception) });
  return sentences([belief, explanationWords(protocols, question)]);
}
