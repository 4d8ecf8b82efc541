/** What a protocol supplies to the diagram: its notation, and its words. Each call reads the current language. */
import type { DiagramNotation, ProtocolMark, SpaceTime } from '#shared/engine/diagram/space-time.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { namedCast, type NamedCast, type Names } from '../words/named-cast.ts';
import type { Cast, Words } from '../words/protocol-words.ts';

export interface DiagramPart {
  readonly notation: DiagramNotation;
  /** The label beside a letter's line, if it differs from the short text. */
  letterLines?(letter: Letter): readonly string[];
  /** The label of a diamond, an eye or a pennant, and the text on a page. */
  label(mark: ProtocolMark): string;
  title(mark: ProtocolMark, cast: Cast): string;
  /** Says what has been decided so far, for screen readers. */
  outcome(state: SpaceTime, cast: Cast): string;
}

export interface DiagramProtocol {
  readonly outline: Outline;
  readonly words: Words;
  readonly diagram?: DiagramPart;
}

export interface DiagramWithWords extends DiagramPart {
  readonly words: Words & { readonly cast: NamedCast };
}

/** The default, which shows only what the engine draws: lanes, letters, raids, rain and broken rules. */
const PLAIN: DiagramPart = {
  notation: { lines: {}, awaitsAnswer: () => false, earliest: () => 0, draw: () => undefined },
  label: () => '',
  title: () => '',
  outcome: () => '',
};

/** A protocol's part or the plain one, with texts that call the players by their `names`. */
export function diagramPartOf({ diagram = PLAIN, words }: DiagramProtocol, names?: Names): DiagramWithWords {
  return { ...diagram, words: { ...words, cast: namedCast(words.cast, names) } };
}
