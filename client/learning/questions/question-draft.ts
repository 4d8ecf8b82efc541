/** The draft of an instructor's question. The plan's schema refuses it until it has no validation errors. */
import * as v from 'valibot';
import { QUESTION_LIMITS, type OwnQuestion } from '#shared/class/base/questions.ts';
import { StoredDraft } from '../../platform/browser/stored-draft.svelte.ts';
import { m } from '#messages';

const NO_ANSWER = -1;

export const BLANK_QUESTION: OwnQuestion = { text: '', options: ['', ''], answer: NO_ANSWER, rich: true };

const DRAFTS = v.array(v.object({ text: v.string(), options: v.array(v.string()), answer: v.number() }));

/** The questions of a homework that hasn't been assigned yet. Closing its form loses nothing. */
export const homeworkDraft = (code: string): StoredDraft<readonly OwnQuestion[]> =>
  new StoredDraft(`homework-draft/${code}`, (value) => v.is(DRAFTS, value));

/** The right answer stays with its option. If that is removed, none is marked. */
export function withoutOption(question: OwnQuestion, index: number): OwnQuestion {
  const { options, answer } = question;
  return {
    ...question,
    options: options.filter((_, i) => i !== index),
    answer: answer === index ? NO_ANSWER : answer > index ? answer - 1 : answer,
  };
}

/** An error message for each invalid field, and null for the others. */
export function questionErrorsOf({ text, options, answer }: OwnQuestion) {
  const trimmed = options.map((option) => option.trim());
  return {
    text: text.trim() === '' ? m.own_question_no_text() : null,
    options: trimmed.map((option, i) => {
      const over = (options[i] ?? '').length - QUESTION_LIMITS.option;
      if (over > 0) return m.field_too_long({ over, most: QUESTION_LIMITS.option });
      if (option === '') return m.own_question_empty_option();
      return trimmed.indexOf(option) < i ? m.own_question_repeated_option() : null;
    }),
    answer: answer in options ? null : m.own_question_no_answer(),
  };
}
