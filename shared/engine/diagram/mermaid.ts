/**
 * A game as a sequence diagram in Mermaid's notation, for reports. Mermaid shows order, not time. A letter stands where
 * it arrived or was captured; letters under way come last.
 */
import type { Letter } from '../game/message-log.ts';
import type { Seat } from '../game/seats.ts';
import { lanesOf } from './lanes.ts';
import type { Flight, Mark, SpaceTime } from './space-time.ts';

export interface MermaidWords {
  readonly who: (seat: Seat) => string;
  readonly letter: (letter: Letter) => string;
  readonly captured: string;
  readonly walking: string;
  /** Closes the prelude. */
  readonly prelude: string;
  readonly mark: (mark: Mark) => string;
}

export function mermaidText(state: SpaceTime, words: MermaidWords): string {
  const lanes = lanesOf(state, { start: 0, gap: 1, silentGap: 1 }).map(({ seat }) => seat);
  const ends = [lanes[0], lanes.at(-1)].filter((seat) => seat !== undefined);
  const { done, open } = state.flights;
  // Within one event, the letter's arrival comes first and its marks follow.
  const landed = done.map((flight) => ({ seq: flight.ended ?? 0, lines: [letterLine(flight, words)] }));
  const meant = state.marks.map((mark) => ({ seq: mark.seq, lines: noteLines(mark, ends, words) }));
  if (state.prelude)
    meant.push({ seq: state.prelude, lines: [`  Note over ${ends.join(',')}: ${escaped(words.prelude)}`] });
  return [
    'sequenceDiagram',
    ...lanes.map((seat) => `  participant ${seat} as ${aliasOf(words.who(seat)) || seat}`),
    ...[...landed, ...meant].sort((a, b) => a.seq - b.seq).flatMap(({ lines }) => lines),
    ...[...open].map((flight) => letterLine(flight, words)),
  ].join('\n');
}

const ARROWS: Readonly<Record<Flight['fate'], string>> = { arrived: '->>', captured: '-x', walking: '--)' };

function letterLine({ letter, fate }: Flight, words: MermaidWords): string {
  const said = words.letter(letter);
  const more = fate === 'arrived' ? said : `${said} (${fate === 'captured' ? words.captured : words.walking})`;
  return `  ${letter.from}${ARROWS[fate]}${letter.to}: ${escaped(more)}`;
}

/** The note for a diamond spans all lanes. A dot gets no note, because its letters show it. */
function noteLines(mark: Mark, ends: readonly Seat[], words: MermaidWords): readonly string[] {
  if (mark.shape === 'dot') return [];
  const over = mark.shape === 'diamond' ? ends.join(',') : mark.seat;
  return [`  Note over ${over}: ${escaped(words.mark(mark))}`];
}

/** Line ends, semicolons and sharps would end a text. The other escaped characters would be read as markup. */
function escaped(text: string): string {
  const flat = text.replaceAll(/[\p{C}\p{Z}]+/gu, ' ').trim();
  return flat.replaceAll(/[#;<>&%"$`]/g, (sign) => `#${sign.charCodeAt(0)};`);
}

/** Removes special characters, because participant names do not support every escape. */
function aliasOf(text: string): string {
  return text.replaceAll(/[^\p{L}\p{N} ]+/gu, ' ').trim();
}
