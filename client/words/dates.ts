/** Formats a time (milliseconds since 1970) in the reader's calendar, language and time zone. */
import { language } from '../i18n/language.svelte.ts';

export function dateWords(at: number): string {
  return new Intl.DateTimeFormat(language.tag, { dateStyle: 'medium', timeStyle: 'short' }).format(at);
}
