import type { Seat } from '#shared/engine/game/seats.ts';
import type { IconName } from '../parts/drawings.ts';
import type { LetterFace } from '../words/protocol-words.ts';

export interface CardProps extends LetterFace {
  /** For screen readers, if the face doesn't say enough. */
  label?: string | undefined;
  /** `blank`: a place where no letter has arrived. `burnt`: lost in a raid. `old`: it leads nowhere, or nobody waits for its answer. `rival`: it competes with another. */
  look?: 'letter' | 'blank' | 'burnt' | 'old' | 'rival' | undefined;
  /** The letter lies on the desk. */
  isOpen?: boolean;
  icon?: IconName | undefined;
  /** A line above the face, such as the letter's place in a story. */
  caption?: string | undefined;
  /** Set for a card that can be picked. */
  picked?: boolean | undefined;
  hinted?: boolean | undefined;
  /** Names the move in the page, as `data-move`. */
  move?: string | undefined;
  onpress?: (() => void) | undefined;
}

export type PinnedCard = CardProps & { readonly key: string };

/** A messenger, as the viewer imagines them: setting out for a far seat, or running in from it with a letter that has arrived. */
export interface Walker {
  readonly key: string;
  readonly seat: Seat;
  /** `errand`: a reply is expected, so the messenger stays in the fog. */
  readonly way: 'errand' | 'out' | 'horse' | 'home';
  readonly label?: string;
  /** The letter that the messenger carries. Only a large board has room to show it. */
  readonly carries?: string;
}
