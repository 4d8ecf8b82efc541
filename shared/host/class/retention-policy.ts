/** The retention periods of a class, in days. They combine the server's defaults with the instructor's choice. */
import type { ClassState } from '../../class/model/state.ts';
import type { Keeping } from '../../wire/class-view.ts';
import type { HostLimits } from '../base/deps.ts';

export const DAY_MS = 86_400_000;

export type DayLimits = Pick<HostLimits, 'unfinishedDays' | 'finishedDays' | 'longestDays' | 'classDays'>;

/** `state` is null for data that belongs to no class. */
export function retentionOf(
  state: Pick<ClassState, 'keepDays'> | null,
  { unfinishedDays, finishedDays, longestDays, classDays }: DayLimits,
): Keeping {
  const chosen = state?.keepDays ?? null;
  const over = chosen === null ? finishedDays : Math.min(chosen, longestDays);
  return {
    chosen,
    over,
    byItself: finishedDays,
    most: longestDays,
    unfinished: Math.min(unfinishedDays, over),
    whole: state === null ? finishedDays : Math.max(classDays, over),
  };
}
