/** The diagram's texts, in the reader's language. Each call reads the current language. */
import type { MermaidWords } from '#shared/engine/diagram/mermaid.ts';
import type { PictureLetter } from '#shared/engine/diagram/picture.ts';
import type { PictureWords } from '#shared/engine/diagram/picture-labels.ts';
import type { Mark, SpaceTime } from '#shared/engine/diagram/space-time.ts';
import { m } from '#messages';
import { ruleListWords, ruleWords } from '../words/by-id.ts';
import { mishapWords } from '../words/events.ts';
import { partiesTo, vanguardCast } from '../words/vanguard.ts';
import type { DiagramWithWords } from './diagram-part.ts';
import { sentences } from '../words/text.ts';

export function pictureWords(part: DiagramWithWords): PictureWords {
  return {
    letter: (letter) => part.letterLines?.(letter) ?? [part.words.letter(letter)],
    inFull(letter) {
      const { title, detail } = part.words.face(letter);
      return detail === undefined ? [title] : [title, detail];
    },
    captured: m.diagram_captured(),
    doubt: m.diagram_doubt(),
    mark: (mark) => part.label(mark),
    rule: (id) => m.rule_broken({ name: ruleWords(id) }),
    mishap: (what) => ({ rain: m.diagram_rain, raid: m.diagram_raid, recovery: m.diagram_recovery })[what](),
  };
}

export function letterTitle(part: DiagramWithWords, { letter, fate }: Pick<PictureLetter, 'letter' | 'fate'>): string {
  const words = {
    ...partiesTo(letter, part.words, part.words.cast),
    letter: part.words.letter(letter),
  };
  if (fate === 'captured') return m.diagram_letter_captured(words);
  return fate === 'walking' ? m.diagram_letter_walking(words) : m.diagram_letter(words);
}

export function markTitle(part: DiagramWithWords, mark: Mark): string {
  if (mark.shape === 'badge') return mishapWords(mark, part.words.cast);
  if (mark.shape !== 'triangle')
    return part.title(mark, mark.isPrelude ? vanguardCast(part.words.cast) : part.words.cast);
  return m.diagram_mark_violation({ who: part.words.cast.label(mark.seat), rules: ruleListWords(mark.rules) });
}

export function mermaidWords(part: DiagramWithWords): MermaidWords {
  return {
    who: part.words.cast.label,
    letter: part.words.letter,
    captured: m.diagram_captured(),
    prelude: m.fort_tour_vanguard(),
    walking: m.diagram_walking(),
    mark: (mark) => markTitle(part, mark),
  };
}

/** Summarises the picture in two sentences, for screen readers. */
export function summaryWords(part: DiagramWithWords, state: SpaceTime): string {
  const letters = m.diagram_summary({ letters: state.posted.size, walking: state.flights.open.size });
  return sentences([letters, part.outcome(state, part.words.cast)]);
}
