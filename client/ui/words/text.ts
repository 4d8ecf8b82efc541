/** Joining and capitalising phrases, in the reader's language. */
import { m } from '../../platform/i18n/generated/messages.js';

/** "a", "a and b", "a, b and c". */
export function listed(items: readonly (string | number)[]): string {
  const last = String(items.at(-1) ?? '');
  return items.length < 2 ? last : m.list_and({ most: items.slice(0, -1).join(m.list_comma()), last });
}

/** For a sentence that may begin with a seat's name, which is lower-case. */
export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** For a sentence that continues another one, after a colon. */
export const uncapitalised = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);
