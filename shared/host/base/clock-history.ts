/** Reads the recorded gaps in the servers' heartbeat: which of them correct a wrong clock, and how far the clock can be trusted (ADR 70). */
import { lengthOf, SHORTEST_OUTAGE_MS, type ClockGap, type Jump } from '../../class/base/clock-gaps.ts';

/** A jump ahead is trusted once servers have run for this long after it, in one go or in many. */
const TRUSTED_AFTER_MS = 24 * 60 * 60_000;
/** A jump's ends are known only roughly, and a clock is seldom corrected exactly. */
const TOLERANCE_MS = SHORTEST_OUTAGE_MS;

export interface ClockHistory {
  /** The oldest first. */
  readonly gaps: readonly ClockGap[];
  /** The times that a clock showed while it was behind, each with the time to which it then jumped. */
  readonly behind: readonly (Jump & { readonly until: number })[];
}

export function clockHistoryOf(recorded: readonly ClockGap[]): ClockHistory {
  /** The gaps so far, with each wrong clock's replaced by what they come to. */
  const standing: ClockGap[] = [];
  const behind: ClockHistory['behind'][number][] = [];
  const gaps = recorded.map((gap): ClockGap => {
    const crossed = standing.filter((one) => goesBackOver(gap, one));
    if (lengthOf(gap) > 0) behind.push(...crossed.map(({ to }) => ({ from: to, to: gap.from, until: gap.to })));
    // Time passes in every outage, so the jump ahead is the longer of the two, whichever came first.
    const wrong = crossed.findLast((one) => lengthOf(one) + lengthOf(gap) > -TOLERANCE_MS);
    if (wrong === undefined) {
      standing.push(gap);
      return gap;
    }
    const undone = [...standing.splice(standing.indexOf(wrong)), gap];
    const actual = { from: wrong.from, to: undone.reduce((time, one) => time + lengthOf(one), wrong.from) };
    standing.push({ id: wrong.id, ...actual });
    return { ...gap, corrects: { wrong, actual } };
  });
  return { gaps, behind };
}

function goesBackOver(gap: Jump, earlier: Jump): boolean {
  const [ahead, back] = lengthOf(gap) > 0 ? [gap, earlier] : [earlier, gap];
  return lengthOf(ahead) > 0 && lengthOf(back) < 0 && back.to < ahead.to && ahead.from < back.from;
}

/** The time without the jumps ahead that are too recent to be trusted. */
export function trustedTime({ gaps }: ClockHistory, now: number): number {
  let trusted = now;
  let running = 0;
  let end = now;
  for (const gap of gaps.toReversed()) {
    running += Math.max(0, end - gap.to);
    if (running >= TRUSTED_AFTER_MS) break;
    trusted -= Math.max(0, lengthOf(gap));
    end = gap.from;
  }
  return trusted;
}

/** The latest that it can really have been when something was dated `at`. */
export function latestTimeOf({ behind }: ClockHistory, at: number): number {
  return behind.reduce((time, { from, to, until }) => {
    const isMisdated = from - TOLERANCE_MS < time && time < to + TOLERANCE_MS;
    return isMisdated ? Math.max(time, until) : time;
  }, at);
}
