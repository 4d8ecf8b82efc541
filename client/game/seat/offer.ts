import type { LetterFace } from '../../ui/words/protocol-words.ts';

/** A move that a desk offers as a stamp. */
export interface Offer extends LetterFace {
  readonly key: string;
  /** For screen readers, if the face doesn't say enough. */
  readonly label?: string | undefined;
  readonly hinted?: boolean | undefined;
  readonly disabled?: boolean;
  /** Set for a stamp that stays down once it is pressed. */
  readonly pressed?: boolean;
  /** A CSS class. `due` keeps the stamp solid in a row whose step is still to come. */
  readonly class?: string;
  readonly onpress: () => void;
}
