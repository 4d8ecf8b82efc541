/** A multiple-choice question that the instructor has written, for a vote or the exit ticket. */
import * as v from 'valibot';
import { numberOrNone } from '../game/schemas.ts';
import { ALL_CONCEPTS, type Concept } from '../questions/concepts.ts';

/** Lengths are in characters. */
export const QUESTION_LIMITS = { text: 1000, option: 200, options: 6, explanation: 1000, inTicket: 8 } as const;

export interface OwnQuestion {
  /** Markdown. */
  readonly text: string;
  readonly options: readonly string[];
  /** The index of the right option. */
  readonly answer: number;
  readonly explanation?: string;
  /** With a concept, the answers also feed the diagnosis. */
  readonly concept?: Concept;
}

const filled = (most: number) => v.pipe(v.string(), v.maxLength(most), v.regex(/\S/, 'blank'));

export const ownQuestion: v.GenericSchema<unknown, OwnQuestion> = v.pipe(
  v.strictObject({
    text: filled(QUESTION_LIMITS.text),
    options: v.pipe(
      v.array(filled(QUESTION_LIMITS.option)),
      v.minLength(2),
      v.maxLength(QUESTION_LIMITS.options),
      v.check((options) => new Set(options.map((option) => option.trim())).size === options.length, 'repeated'),
    ),
    answer: numberOrNone,
    explanation: v.exactOptional(v.pipe(v.string(), v.maxLength(QUESTION_LIMITS.explanation))),
    concept: v.exactOptional(v.picklist(ALL_CONCEPTS)),
  }),
  v.forward(
    v.check(({ options, answer }) => answer < options.length, 'answer'),
    ['answer'],
  ),
);
