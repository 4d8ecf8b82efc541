/** When a game was played, by the reader's calendar, language and time zone. */
import { m } from '../../i18n/generated/messages.js';
import { dateRangeWords, dateWords } from '../../words/dates.ts';

/** Both times are in milliseconds since 1970, or null if unknown. */
export function playedAtWords(begun: number | null, ended: number | null): string | null {
  if (begun === null) return ended === null ? null : m.keep_ended({ time: dateWords(ended) });
  // The server's clock may have been set back meanwhile.
  if (ended === null || ended < begun) return m.keep_begun({ time: dateWords(begun) });
  return dateRangeWords(begun, ended);
}
