/** Keeps the time in which the server didn't run from counting against a class: its steps stand still, and its deadlines move. */
import { homeworkColumnId } from '../../class/marks/gradebook.ts';
import { extensionOf } from '../../class/marks/homework-deadlines.ts';
import { deadlinesPassedIn, movedDeadline, type DeadlinesPassed } from '../../class/parts/deadlines.ts';
import { recordsIn, type Register, type StoredRecord } from '../../class/students/records.ts';
import type { HostDowntime } from '../base/clock.ts';
import { classStream } from '../base/stream-names.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassDeps } from './deps.ts';

/** A class that has been at one step for longer than this is assumed to have gone home. */
const LONGEST_STEP_MS = 3 * 60 * 60_000;

export class ClassDowntime {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #deps: ClassDeps;

  constructor(log: ClassLog, names: ClassNames, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#deps = deps;
  }

  /** Logs a time in which the server didn't run, if a step was in progress. Without `to`, it lasts until the class is next loaded. */
  noteStandstill({ from, to }: { readonly from: number; readonly to?: number }): void {
    const { since } = this.#log.decided.plan;
    if (since === null || from - since > LONGEST_STEP_MS) return;
    const resumed = to === undefined ? [] : [{ type: 'server-resumed', at: to } as const];
    this.#log.append(null, () => [{ type: 'server-stopped', at: from }, ...resumed]);
  }

  /** Makes up for the outages since the class's last change. Call it on loading, before anything else is written. */
  async catchUp(): Promise<void> {
    const { store, outages, wallTime } = this.#deps;
    const known = await outages.known();
    const changedAt = (await store.lastAt(classStream(this.#log.code))) ?? Infinity;
    const missed = known.outages.filter(({ to }) => to > changedAt);
    // Only a server that stops in order logs that it does. A backup stops at its last change.
    const stoppedAt = known.restoredAt > changedAt ? changedAt : missed[0]?.from;
    if (this.#log.decided.standstills?.at(-1)?.to === null)
      this.#log.append(null, () => [{ type: 'server-resumed', at: wallTime() }]);
    else if (stoppedAt !== undefined) this.noteStandstill({ from: Math.max(stoppedAt, changedAt), to: wallTime() });
    for (const outage of missed) await this.moveDeadlines(outage);
  }

  /** Resolves once the new deadlines are durable. */
  async moveDeadlines(outage: HostDowntime): Promise<void> {
    const extensionsOf = (assignment: number): readonly number[] =>
      recordsIn(this.#names.register).flatMap((record) => extensionOf(record, assignment) ?? []);
    const passed = deadlinesPassedIn(this.#log.decided, outage, extensionsOf);
    if (passed.length === 0) return;
    const extended = this.#names.change((register) => passed.reduce(withMovedExtensions, register));
    this.#log.append(null, () => passed);
    await Promise.all([extended, this.#log.writer.settled()]);
  }
}

function withMovedExtensions(register: Register, passed: DeadlinesPassed): Register {
  const column = homeworkColumnId(passed.assignment);
  const moved = (record: StoredRecord): StoredRecord => {
    const cell = record.adjustments?.[column];
    if (cell?.until === undefined) return record;
    const until = movedDeadline(passed, cell.until);
    return { ...record, adjustments: { ...record.adjustments, [column]: { ...cell, until } } };
  };
  return { ...register, stored: new Map([...register.stored].map(([id, record]) => [id, moved(record)])) };
}
