import type { ImpossibleCode } from './possible.ts';

/** Errors in the file as a whole come first, then errors in a line's shape. A well-formed event may still be impossible. */
export type RecordErrorCode =
  | 'empty-file'
  | 'file-too-large'
  | 'other-file'
  | 'unknown-file'
  | 'too-many-objects'
  | 'line-too-long'
  | 'too-deep'
  | 'not-utf8'
  | 'not-json'
  | 'not-an-object'
  | 'reserved-key'
  | 'unknown-format'
  | 'bad-field'
  /** On the march, the road has only `forts` forts. */
  | 'unknown-fort'
  | 'seq-gap'
  | 'time-runs-back'
  | ImpossibleCode;

/** The expected type of a field. Each one has a text in every language. */
export type ExpectedType =
  | 'text'
  | 'positive-integer'
  | 'whole-number'
  | 'milliseconds'
  | 'pair-or-null'
  | 'letter'
  | 'object'
  | 'notebook'
  | 'notebook-state'
  | 'reply-or-null'
  | 'letter-ids'
  | 'value-or-null'
  | 'army'
  | 'armies'
  | 'generals'
  | 'accept-rule'
  | 'tent'
  | 'march-armies'
  | 'night'
  | 'forts'
  | 'goals'
  | 'list'
  | 'general'
  | 'officer'
  | 'event-type';

/**
 * Why a text is not a session record. `code` is stable, and `params` fill the sentence of each language. `line` counts
 * from 1; the header is line 1, and 0 stands for the whole file.
 */
export interface RecordError {
  readonly line: number;
  readonly code: RecordErrorCode;
  readonly params: Readonly<Record<string, string | number>>;
}
