/** What a protocol supplies to the diagram: its notation, and its words. Each call reads the current language. */
import type { Notation, ProtocolMark, SpaceTime } from '../../shared/diagram/space-time.ts';
import type { Letter } from '../../shared/game/message-log.ts';
import type { Cast, Words } from '../words/protocol-words.ts';

export interface DiagramPart {
  readonly notation: Notation;
  readonly words: Words;
  /** The label beside a letter's line, if it differs from the short text. */
  letterLines?(letter: Letter): readonly string[];
  /** The label of a diamond, an eye or a pennant, and the text on a page. */
  label(mark: ProtocolMark): string;
  /** A mark as a sentence. */
  title(mark: ProtocolMark, cast: Cast): string;
  /** Says what has been decided so far, for screen readers. */
  outcome(state: SpaceTime, cast: Cast): string;
  /** The legend for the protocol's marks in a thumbnail. */
  readonly key: readonly (readonly [
    shape: 'bracket' | 'stamp' | 'page' | 'diamond' | 'eye' | 'doubt',
    words: () => string,
  ])[];
}
