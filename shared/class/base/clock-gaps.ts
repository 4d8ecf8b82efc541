/** What a gap in the server's clock does to one deadline (ADR 70). All times are in milliseconds since 1970. */

const MINUTE_MS = 60_000;
/** A shorter outage is a restart, which keeps nobody from their homework. */
export const SHORTEST_OUTAGE_MS = 15 * MINUTE_MS;
/** The most time that a postponed deadline leaves after the outage. */
const LONGEST_GRACE_MS = 7 * 24 * 60 * MINUTE_MS;

/** The clock went from one time to the other. An outage and a jump ahead look alike, and a jump back ends before it begins. */
export interface Jump {
  readonly from: number;
  readonly to: number;
}

export interface ClockGap extends Jump {
  /** Greater than every earlier gap's, and not before either of its own times. */
  readonly id: number;
  /** The clock had been wrong since `wrong`. That gap, this one and those in between come to `actual`. */
  readonly corrects?: { readonly wrong: ClockGap; readonly actual: Jump };
  /** Release 0.11.0 recorded it, and let the deadlines after it pass unmoved. Moving them now would reopen homework. */
  readonly legacy?: true;
}

/** A deadline that gaps have moved. It no longer applies once somebody sets the deadline to another time than `until`. */
export interface MovedDeadline {
  readonly until: number;
  /** The id of the last gap that it allows for, so that none is applied twice. */
  readonly gap: number;
  /** Where it was before each gap that a correction could still undo, oldest first. */
  readonly before: readonly { readonly gap: number; readonly until: number; readonly finalAt: number }[];
}

export const lengthOf = ({ from, to }: Jump): number => to - from;

export function canMoveDeadlines(gap: ClockGap): boolean {
  return gap.corrects !== undefined || lengthOf(gap) < 0 || lengthOf(gap) >= SHORTEST_OUTAGE_MS;
}

/** A correction is about as long as the error, so it can't reach a gap once the clock has run on for that long. */
export const finalAt = (jump: Jump): number => jump.to + Math.abs(lengthOf(jump));

/** After a jump back, a deadline that had passed has still passed. After an outage, one has the time that it had left, up to a week. */
export function deadlineAfter(until: number, jump: Jump): number {
  if (until <= jump.from) return Math.min(until, jump.to);
  if (lengthOf(jump) < SHORTEST_OUTAGE_MS) return until;
  const postponed = until + Math.round(lengthOf(jump) / MINUTE_MS) * MINUTE_MS;
  return Math.max(until, Math.min(postponed, jump.to + LONGEST_GRACE_MS));
}

/**
 * Takes a deadline through a gap, and returns `moved` itself if nothing changes. `moved` is what earlier gaps did to the deadline.
 * No time is given back unless `isOpen`.
 */
export function movedBy(
  gap: ClockGap,
  until: number,
  moved: MovedDeadline | undefined,
  isOpen = true,
): MovedDeadline | undefined {
  const own = moved?.until === until ? moved : undefined;
  if ((own?.gap ?? 0) >= gap.id || (gap.legacy && until > gap.to)) return moved;
  const { wrong = gap, actual = gap } = gap.corrects ?? {};
  const earlier = own?.before ?? [];
  const original = earlier.find((one) => one.gap >= wrong.id)?.until ?? until;
  // A deadline before `wrong.to` hasn't run out under the wrong clock. It was set by a right one, such as the instructor's.
  const hasRunOut = wrong.to <= until && until <= gap.from;
  const next = Math.min(deadlineAfter(original, actual), isOpen ? Infinity : original, hasRunOut ? gap.to : Infinity);
  if (next === until && original === until) return moved;
  const kept = earlier.filter((one) => one.gap < wrong.id && one.finalAt > actual.from);
  const step = next === original ? [] : [{ gap: wrong.id, until: original, finalAt: finalAt(actual) }];
  return { until: next, gap: gap.id, before: [...kept, ...step] };
}

/** Whether the deadline is at `until` because an outage has postponed it. */
export function isPostponed(moved: MovedDeadline, until: number | null): boolean {
  return moved.until === until && (moved.before.at(-1)?.until ?? Infinity) < until;
}
