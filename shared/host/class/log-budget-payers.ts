/** Who pays for what is added to the log of a class. */
import type { ClassCommand, InternalClassCommand, StudentCommand } from '../../class/commands.ts';
import type { Student } from '../../class/events.ts';
import type { HostDeps } from '../base/deps.ts';
import { LogBudget, type LogShares, type Payer } from '../base/log-budget.ts';

type Asked = ClassCommand | InternalClassCommand | StudentCommand;

/** They end what somebody has paid for, each of it once: a full class can still do that. */
const ENDS: ReadonlySet<Asked['type']> = new Set([
  'thaw',
  'close',
  'remove',
  'leave',
  'enrol',
  'score',
  'reveal',
  'erase',
] as const);

/** An instructor acts for a whole class. */
const INSTRUCTOR = { who: 'instructor', times: 8 };

/** Parts of the log that no student can use up: the instructor's, and that of the games which begin. */
const KEPT_FOR_TEACHING = { instructor: 1 / 4, play: 1 / 16 };

/** `size`: of its log so far. */
export function budgetOf(
  deps: Pick<HostDeps, 'clock' | 'limits'>,
  size: number,
  people: LogShares['people'],
): LogBudget {
  const { classLog: most, students: places } = deps.limits;
  return new LogBudget(deps, { most, size, people, places, kept: KEPT_FOR_TEACHING });
}

/** Null: nobody has to. */
export function instructorPayer({ type }: ClassCommand): Payer | null {
  return ENDS.has(type) ? null : INSTRUCTOR;
}

export function studentPayer({ type }: StudentCommand, who: Student): Payer | null {
  return ENDS.has(type) ? null : { who };
}

/** What many people bring about, who may not be in the class yet: all of one kind together. */
export function internalPayer({ type }: InternalClassCommand): Payer | null {
  return ENDS.has(type) ? null : { who: type };
}
