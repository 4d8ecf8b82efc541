/** What a protocol says in the reader's language. Each call reads the current language, so callers redraw. */
import type { Letter } from '../../shared/game/message-log.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { Verdict, Violation } from '../../shared/game/verdict.ts';
import type { TermId } from './terms.ts';
import type { PlayerHeader } from '../../shared/game/header.ts';

/** How a protocol and its seats are named. It is always loaded. */
export interface Cast {
  readonly title: () => string;
  /** "general 2", in lower case. */
  readonly label: (who: Violation['by']) => string;
  /** For spaces that fit only two characters. */
  readonly sign: (seat: Seat) => string;
  /** "general". */
  readonly role: (seat: Seat) => string;
  /** "General Ada". */
  readonly titled: (seat: Seat, name: string) => string;
  /** The textbook's word for the role. */
  readonly term: (seat: Seat) => TermId;
  /** The army whose camp, colour and seal the seat has. It is 0 for an officer who camps alone. */
  readonly army: (seat: Seat) => number;
  /** What a player has been dealt in secret, for the bar above the table. Empty for nothing. */
  readonly secret: (header: PlayerHeader) => string;
}

/** Short texts for lists, diagrams and labels. */
export interface Words {
  readonly cast: Cast;
  readonly letter: (letter: Letter) => string;
  /** Names a kind of letter. */
  readonly kind: (letter: Letter) => string;
  readonly notebook: (notebook: object) => string;
  /** Describes an event of one of the protocol's own types. `eventWords` handles the engine's. */
  readonly move?: (event: { readonly type: string }) => string | null;
  /** A few words for one of the verdict's outcomes. */
  readonly outcome: (outcome: string) => string;
  /** One sentence on how the game went, and whether the rules were kept. */
  readonly meaning: (verdict: Verdict) => string;
}
