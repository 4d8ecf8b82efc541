import type { Face } from '../../ui/words/protocol-words.ts';

/** A move that a desk offers as a stamp. */
export interface Offer extends Face {
  /** Stands for what the stamp does. */
  readonly key: string;
  /** For screen readers, if the face doesn't say enough. */
  readonly label?: string | undefined;
  readonly hinted?: boolean | undefined;
  readonly disabled?: boolean;
  /** Set for a stamp that stays down once it is pressed. */
  readonly pressed?: boolean;
  /** `due` keeps the stamp solid in a row that lies ahead. */
  readonly class?: string;
  readonly onpress: () => void;
}
