/** Formats times in the reader's language, regional form and time zone. Times are milliseconds since 1970. */
import { language } from '../../platform/i18n/language.svelte.ts';

const format = () => new Intl.DateTimeFormat(language.regional, { dateStyle: 'medium', timeStyle: 'short' });

export const dateWords = (at: number): string => format().format(at);

export const timeWords = (at: number): string =>
  new Date(at).toLocaleTimeString(language.regional, { timeStyle: 'short' });

export const dayWords = (at: number): string =>
  new Date(at).toLocaleDateString(language.regional, { month: 'short', day: 'numeric' });

export const weekdayWords = (at: number): string =>
  new Date(at).toLocaleDateString(language.regional, { weekday: 'long', month: 'long', day: 'numeric' });

export const fullDayWords = (at: number): string =>
  new Date(at).toLocaleDateString(language.regional, { dateStyle: 'full' });

/** Names the time zone, because the person who set a deadline and the one who reads it may be in different ones. */
export function deadlineWords(at: number): string {
  const day = { year: 'numeric', month: 'short', day: 'numeric' } as const;
  return new Date(at).toLocaleString(language.regional, {
    ...day,
    hour: 'numeric',
    minute: '2-digit',
    timeZoneName: 'short',
  });
}

export function zoneWords(): string {
  const parts = new Intl.DateTimeFormat(language.regional, { timeZoneName: 'longGeneric' }).formatToParts();
  return parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
}
