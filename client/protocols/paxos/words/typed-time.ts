import { plainText } from '#shared/engine/room/typed-text.ts';

/** Converts 6, 6:00, 06:00, 0600 or 600 to HH:MM: a phone's number pad may have no colon. Null for an invalid time. */
export function parseTypedTime(text: string): string | null {
  const [, hour = '', minute = '00'] = /^(\d{1,2})(?:\s*[:.]?\s*(\d{2}))?$/.exec(plainText(text)) ?? [];
  if (hour === '' || Number(hour) > 23 || Number(minute) > 59) return null;
  return `${hour.padStart(2, '0')}:${minute}`;
}
