import type { Letter } from '../../shared/game/message-log.ts';

/** An opened letter. */
export interface LetterProps<L = Letter> {
  letter: L;
  /** The number of messengers that delivered this letter. */
  arrivals?: number;
  /** The heading that gets the focus when the letter is opened. */
  heading?: HTMLElement | undefined;
}
