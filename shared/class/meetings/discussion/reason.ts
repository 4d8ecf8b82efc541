/** A reason is the line that a student writes with their second vote. It is personal data, so no log or snapshot has it. */
import { tidyText } from '#shared/engine/room/names.ts';
import type { Student } from '../../base/people.ts';

/** `characters` are counted as people see them, and `codeUnits` leaves room for that many long emoji. `shown`: on the projector. */
export const REASON_LIMITS = { characters: 200, codeUnits: 4000, shown: 4 } as const;

/** A reason with the option that its student voted for. This is all that the projector gets of it. */
export interface ReasonLine {
  readonly option: string;
  readonly text: string;
}

export interface StoredReason {
  readonly discussion: number;
  readonly student: Student;
  readonly text: string;
  /** The student's vote, which a snapshot forgets after the sitting. Missing if an earlier release stored the reason. */
  readonly option?: string;
  /** When it was first written, in milliseconds since 1970. */
  readonly at: number;
  /** The line as the instructor picked it, so that its student can't change the projector afterwards. */
  readonly shown?: ReasonLine | undefined;
}

/** A reason as the teaching team reads it beside a meeting's votes. */
export interface PastReason extends ReasonLine {
  readonly student: Student;
  /** Null once it is deleted. */
  readonly name: string | null;
}

/** An entry of the instructor's list. */
export interface ListedReason extends ReasonLine {
  readonly student: Student;
  readonly isShown: boolean;
  /** The projector still shows this, although the student has since changed their reason or their vote. */
  readonly isOutdated?: true;
}

/** A flag, or a character with its marks, skin tone, tags and joined emoji. Not every supported browser has `Intl.Segmenter`. */
const CHARACTER =
  /\p{RI}\p{RI}|.(?:[\p{M}\p{Emoji_Modifier}\u{E0020}-\u{E007F}]|\u200C|\u200D\p{Extended_Pictographic}?)*/gu;

/** The reason as it is stored: one line, without invisible characters. Null if it isn't blank, but has nothing readable. */
export function tidyReason(raw: string): string | null {
  return raw.trim() === '' ? '' : tidyText(raw, Infinity);
}

export function reasonLength(tidied: string): number {
  return tidied.match(CHARACTER)?.length ?? 0;
}
