/** The retention periods of a class, in days. They combine the server's defaults with the instructor's choice. */
import type { ClassState } from '../../class/state.ts';
import type { Keeping } from '../../wire/class-view.ts';
import type { HostLimits } from '../base/deps.ts';

export type DayLimits = Pick<HostLimits, 'unfinishedDays' | 'finishedDays' | 'longestDays'>;

/** `state` is null for data that belongs to no class. */
export function retentionOf(
  state: Pick<ClassState, 'keepDays'> | null,
  { unfinishedDays, finishedDays, longestDays }: DayLimits,
): Keeping {
  const chosen = state?.keepDays ?? null;
  const over = chosen === null ? finishedDays : Math.min(chosen, longestDays);
  return {
    chosen,
    over,
    byItself: finishedDays,
    most: longestDays,
    unfinished: Math.min(unfinishedDays, over),
    whole: Math.max(finishedDays, over),
  };
}
