import type { Gap } from '../../ui/parts/plan-sections.ts';

/** Choices that have less than this fraction of their text in common are easy to tell apart as they are. */
const ALIKE = 0.25;

/** Chinese has no spaces, so each of its characters stands alone. */
const wordsIn = (text: string): readonly string[] => text.match(/[\w’-]+|./gu) ?? [];

function sharedStart([first = [], ...others]: readonly (readonly string[])[]): number {
  const at = first.findIndex((word, index) => others.some((other) => other[index] !== word));
  return at < 0 ? first.length : at;
}

/** Splits each text into the common prefix, its own words and the common suffix. Empty unless the texts are similar. */
export function textDifferences(texts: readonly string[]): readonly Gap[] {
  const all = texts.map(wordsIn);
  const start = sharedStart(all);
  const end = sharedStart(all.map((words) => words.slice(start).toReversed()));
  if (all.length < 2 || all.every(({ length }) => start + end < ALIKE * length)) return [];
  return all.map((words) => ({
    before: words.slice(0, start).join(''),
    words: words.slice(start, words.length - end).join(''),
    after: words.slice(words.length - end).join(''),
  }));
}
