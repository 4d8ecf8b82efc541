import type { RetentionDays } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { earliestExpiry } from '../../accounts/class-notes.ts';
import { fullDayWords } from '../../ui/words/dates.ts';
import { FOR_GOOD } from '#shared/class/meetings/rooms/games.ts';

/** Says whether the class will be deleted, and on which day if nobody uses it again. */
export function expiryWords({ whole: days, scheduled, whileEmpty }: RetentionDays): string {
  if (days === FOR_GOOD) return m.class_kept();
  if (whileEmpty) return m.class_kept_unless_empty({ days: scheduled ?? days });
  const day = fullDayWords(earliestExpiry(scheduled ?? days));
  return scheduled === undefined ? m.material_expires({ days, day }) : m.material_scheduled({ day });
}
