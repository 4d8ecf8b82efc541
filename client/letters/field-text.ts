/** Parses the text of an input field as a number or a time. */
import { plainText } from '../../shared/room/typed-text.ts';

export function isBlank(text: string): boolean {
  return plainText(text) === '';
}

/** Null unless the text is a safe integer of at least `least`, with or without a leading #. */
export function numberIn(text: string, least: 0 | 1 = 1): number | null {
  const digits = plainText(text).replace(/^#/, '');
  if (!/^\d+$/.test(digits)) return null;
  const n = Number(digits);
  return Number.isSafeInteger(n) && n >= least ? n : null;
}

/** Converts 6, 6:00, 06:00, 0600 or 600 to HH:MM: a phone's number pad may have no colon. Null for an invalid time. */
export function timeIn(text: string): string | null {
  const [, hour = '', minute = '00'] = /^(\d{1,2})(?:\s*[:.]?\s*(\d{2}))?$/.exec(plainText(text)) ?? [];
  if (hour === '' || Number(hour) > 23 || Number(minute) > 59) return null;
  return `${hour.padStart(2, '0')}:${minute}`;
}

export function listIn(text: string): readonly string[] {
  return text.split(' ').filter((item) => item !== '');
}

/** Adds the item to the list, or removes it if it is present. */
export function toggled(text: string, item: string): string {
  const items = listIn(text);
  return (items.includes(item) ? items.filter((other) => other !== item) : [...items, item].sort()).join(' ');
}
