import type { LetterFace } from '../../ui/words/protocol-words.ts';

/** A move that a desk offers as a stamp. */
export interface Offer extends LetterFace {
  readonly key: string;
  /** For screen readers, if the face doesn't say enough. */
  readonly label?: string | undefined;
  readonly hinted?: boolean | undefined;
  readonly disabled?: boolean;
  /** The span of game time during which it is disabled, which is drawn on it. */
  readonly delay?: { readonly from: number; readonly until: number };
  /** Set for a stamp that stays down once it is pressed. */
  readonly pressed?: boolean;
  readonly onpress: () => void;
}
