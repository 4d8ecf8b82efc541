import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { notation, type Mark, type SpaceTime } from '#shared/protocols/paxos/notation.ts';
import type { DiagramPart } from '../../ui/diagram/diagram-part.ts';
import { m } from '#messages';
import type { Cast } from '../../ui/words/protocol-words.ts';
import { ballotLabel, kindWords, letterLabel, pairLabel } from './words/letters.ts';
import words from './words/words.ts';

/** A short label. The letter's title has the rest. */
function letterLines(letter: Letter): readonly string[] {
  // Space is tight, and a label that doesn't fit is left out.
  if (letter.kind === 'accept') return [`${kindWords(letter.kind)} ${ballotLabel(letter.n)} ${letter.value}`];
  if (letter.kind !== 'promise' || letter.accepted === null) return [letterLabel(letter)];
  const { n, accepted } = letter;
  // A report goes on a second line.
  return [m.letter_short_promise({ n }), `(${pairLabel(accepted)})`];
}

function label(mark: Mark): string {
  if (mark.type === 'knows') return m.watch_knows({ value: mark.value });
  if (mark.type === 'chosen') return m.diagram_chosen({ value: mark.value });
  return mark.type === 'order' ? (mark.value ?? m.order_hold()) : title(mark, words.cast);
}

function title(mark: Mark, cast: Cast): string {
  const who = cast.label(mark.seat);
  switch (mark.type) {
    case 'promise':
      return m.diagram_mark_promise({ who, n: mark.n });
    case 'vote':
      return m.diagram_mark_vote({ who, n: mark.n, value: mark.value });
    case 'refusal':
      return m.diagram_mark_refusal({ who, n: mark.n });
    case 'claim':
      return m.watch_claimed({ who, n: mark.n, value: mark.value });
    case 'announcement':
      return m.diagram_mark_announcement({ who, value: mark.value });
    case 'order':
      return mark.value === null ? m.watch_ordered_hold({ who }) : m.watch_ordered({ who, value: mark.value });
    case 'chosen':
      return m.watch_chosen_pair({ n: mark.n, value: mark.value });
    case 'knows':
      return m.diagram_mark_knows({ who, value: mark.value });
  }
}

function outcome({ chosen }: SpaceTime): string {
  const values = [...new Set(chosen.map(({ value }) => value))];
  return values.length === 0
    ? m.diagram_summary_open()
    : m.diagram_summary_chosen({ values: values.join(m.list_comma()) });
}

export default {
  notation,
  letterLines,
  label,
  title,
  outcome,
} satisfies DiagramPart;
