/** The diagram's texts, in the reader's language. Each call reads the current language. */
import type { MermaidWords } from '../../shared/diagram/mermaid.ts';
import type { PictureLetter } from '../../shared/diagram/picture.ts';
import type { Words } from '../../shared/diagram/picture-labels.ts';
import type { Mark } from '../../shared/diagram/space-time.ts';
import type { Letter } from '../../shared/paxos/letters.ts';
import { m } from '../i18n/generated/messages.js';
import { mishapWords } from '../words/events.ts';
import { seatLabel } from '../words/judge.ts';
import { ballotLabel, kindWords, letterLabel, pairLabel } from '../paxos/words/letters.ts';
import paxosWords from '../paxos/words/words.ts';

/** A short label. The letter's title has the rest. */
function labelLines(letter: Letter): readonly string[] {
  // Space is tight, and a label that doesn't fit is left out.
  if (letter.kind === 'accept') return [`${kindWords(letter.kind)} ${ballotLabel(letter.n)} ${letter.value}`];
  if (letter.kind !== 'promise' || letter.accepted === null) return [letterLabel(letter)];
  const { n, accepted } = letter;
  // A report goes on a second line.
  return [m.letter_short_promise({ n }), `(${pairLabel(accepted)})`];
}

export function pictureWords(): Words {
  return {
    letter: labelLines,
    captured: m.diagram_captured(),
    knows: (value) => m.watch_knows({ value }),
    chosen: ({ n, value }) => m.watch_chosen_pair({ n, value }),
    order: (value) => value ?? m.order_hold(),
    mishap: (what) => ({ rain: m.diagram_rain, raid: m.diagram_raid, recovery: m.diagram_recovery })[what](),
  };
}

export function letterTitle({ letter, fate }: Pick<PictureLetter, 'letter' | 'fate'>): string {
  const words = { from: seatLabel(letter.from), to: seatLabel(letter.to), letter: letterLabel(letter) };
  if (fate === 'captured') return m.diagram_letter_captured(words);
  return fate === 'walking' ? m.diagram_letter_walking(words) : m.diagram_letter(words);
}

export function markTitle(mark: Mark): string {
  const who = seatLabel(mark.seat);
  switch (mark.type) {
    case 'promise':
      return m.diagram_mark_promise({ who, n: mark.n });
    case 'vote':
      return m.diagram_mark_vote({ who, n: mark.n, value: mark.value });
    case 'refusal':
      return m.diagram_mark_refusal({ who, n: mark.n });
    case 'claim':
      return m.diagram_mark_claim({ who, n: mark.n, value: mark.value });
    case 'announcement':
      return m.diagram_mark_announcement({ who, value: mark.value });
    case 'order':
      return mark.value === null
        ? m.diagram_mark_order_hold({ who })
        : m.diagram_mark_order({ who, value: mark.value });
    case 'violation':
      return m.diagram_mark_violation({ who, rules: mark.rules.join(m.list_comma()) });
    case 'mishap':
      return mishapWords(mark, paxosWords.cast);
    case 'chosen':
      return m.watch_chosen_pair({ n: mark.n, value: mark.value });
    case 'knows':
      return m.diagram_mark_knows({ who, value: mark.value });
  }
}

export function mermaidWords(): MermaidWords {
  return {
    who: seatLabel,
    letter: letterLabel,
    captured: m.diagram_captured(),
    walking: m.diagram_walking(),
    mark: markTitle,
  };
}
