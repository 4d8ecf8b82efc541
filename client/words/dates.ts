/** Formats times in the reader's calendar, language and time zone. Times are milliseconds since 1970. */
import { language } from '../i18n/language.svelte.ts';

const format = () => new Intl.DateTimeFormat(language.tag, { dateStyle: 'medium', timeStyle: 'short' });

export const dateWords = (at: number): string => format().format(at);

export const dateRangeWords = (from: number, to: number): string => format().formatRange(from, to);
