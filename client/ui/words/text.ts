import { m } from '#messages';
import { language } from '../../platform/i18n/language.svelte.ts';

/** "a", "a and b", "a, b and c". */
export function listed(items: readonly (string | number)[]): string {
  const last = String(items.at(-1) ?? '');
  if (items.length < 2) return last;
  const list = m.list_and({ most: items.slice(0, -1).join(m.list_comma()), last });
  // Chinese sets a time off with a space on each side.
  return list.replace(/(\d:\d\d)(\p{Script=Han})(?=\d)/u, '$1 $2 ');
}

/** What stands between two sentences. Chinese punctuation includes its own space. */
export const sentenceGap = (): string => (language.locale === 'zh' ? '' : ' ');

/** Joins sentences into a paragraph, leaving out those that are missing. */
export const sentences = (all: readonly (string | false | null | undefined)[]): string =>
  all.filter(Boolean).join(sentenceGap());

/** For a sentence that may begin with a seat's name, which is lower-case. */
export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** For a sentence that continues another one, after a colon. */
export const uncapitalised = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);
