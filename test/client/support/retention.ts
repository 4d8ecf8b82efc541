import type { RetentionDays } from '#shared/wire/class-view.ts';
import { FOR_GOOD } from '#shared/class/meetings/rooms/games.ts';

/** How long games are kept where nobody has said anything else. */
export const KEEPING: RetentionDays = {
  chosen: null,
  over: FOR_GOOD,
  byItself: FOR_GOOD,
  most: FOR_GOOD,
  unfinished: FOR_GOOD,
  whole: FOR_GOOD,
};
