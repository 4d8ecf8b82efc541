/** Keeps outages and wrong clocks from counting against a class: its steps stand still, and its deadlines move. */
import { homeworkColumnId, type ColumnId } from '#shared/class/base/columns.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import { canMoveDeadlines, movedBy, type ClockGap } from '#shared/class/base/clock-gaps.ts';
import { withRecords, type Register, type StoredRecord } from '#shared/class/people/records/records.ts';
import { classStream } from '../../base/stream-names.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { WholeLog } from './log.ts';

/** A class that has been at one step for longer than this is assumed to have gone home. */
const LONGEST_STEP_MS = 3 * 60 * 60_000;

export class ClassDowntime {
  readonly #log: WholeLog;
  readonly #personalData: PersonalData;
  readonly #deps: ClassDeps;
  /** Stands in for the id of the last gap that the class allows for, until its log has one. */
  #changedAt = Infinity;
  #isMoving = false;

  constructor(log: WholeLog, personalData: PersonalData, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#deps = deps;
  }

  /** The time by which deadlines are judged. It stands still at a gap until they have moved, so no request finds them passed. */
  now(): number {
    const [gap] = this.#missed(this.#log.state);
    return gap === undefined ? this.#deps.outages.now() : (gap.corrects?.actual ?? gap).from;
  }

  /** Logs a time in which the server didn't run, if a step was in progress. Without `to`, it lasts until the class is next loaded. */
  noteStandstill({ from, to }: { readonly from: number; readonly to?: number }): void {
    const { since } = this.#log.decided.agenda;
    if (since === null || from - since > LONGEST_STEP_MS) return;
    const resumed = to === undefined ? [] : [{ type: 'server-resumed', at: to } as const];
    this.#log.append(null, () => [{ type: 'server-stopped', at: from }, ...resumed]);
  }

  /** Notes that the gaps so far don't concern this new class. A clock that is wrong, or has been, couldn't tell that by its age. */
  begin(): void {
    const { outages, wallTime } = this.#deps;
    const gaps = outages.known.gaps.filter(canMoveDeadlines).slice(-1);
    this.#changedAt = gaps[0]?.id ?? wallTime();
    // The event would move the deadlines that a demonstration begins with, so that class goes by its age alone.
    if (gaps.length > 0 && this.#log.decided.assignments.length === 0)
      this.#log.append(null, () => [{ type: 'clock-jumped', gaps }]);
  }

  /** Makes up for the gaps since the class's last change. Call it on loading, before anything else is written. */
  async catchUp(): Promise<void> {
    const { store, outages, wallTime } = this.#deps;
    await outages.refresh();
    const { gaps, restoredAt } = outages.known;
    const changedAt = (await store.lastAt(classStream(this.#log.code))) ?? Infinity;
    // Only a server that stops in order logs that it does. A backup stops at its last change.
    const stoppedAt =
      restoredAt > changedAt ? changedAt : gaps.find(({ to }) => changedAt < to && to <= wallTime())?.from;
    this.#changedAt = changedAt;
    // Until the log has a gap, only its last change says which ones it has missed. So nothing may be written before them.
    await this.moveDeadlines();
    if (this.#log.decided.standstills?.at(-1)?.to === null)
      this.#log.append(null, () => [{ type: 'server-resumed', at: wallTime() }]);
    else if (stoppedAt !== undefined) this.noteStandstill({ from: Math.max(stoppedAt, changedAt), to: wallTime() });
  }

  /** Moves the deadlines for the gaps that the class has missed. The records go first, because a crash then only repeats that step. */
  async moveDeadlines(): Promise<void> {
    const gaps = this.#missed(this.#log.decided);
    if (gaps.length === 0 || this.#isMoving || this.#log.writer.stalled) return;
    this.#isMoving = true;
    try {
      const columns = this.#log.decided.assignments.flatMap(({ gone }, i) => (gone ? [] : homeworkColumnId(i + 1)));
      await this.#personalData.change((register) => withMovedExtensions(register, columns, gaps));
      this.#log.append(null, () => [{ type: 'clock-jumped', gaps }]);
      await this.#log.writer.settled();
    } finally {
      this.#isMoving = false;
    }
  }

  #missed({ clockGaps }: ClassState): readonly ClockGap[] {
    const { gaps } = this.#deps.outages.known;
    const handled = clockGaps?.at(-1)?.id ?? this.#changedAt;
    return gaps.slice(gaps.findLastIndex(({ id }) => id <= handled) + 1).filter(canMoveDeadlines);
  }
}

function withMovedExtensions(register: Register, columns: readonly ColumnId[], gaps: readonly ClockGap[]): Register {
  const changed = [...register.stored.values()].flatMap((record) => {
    const moved = columns.reduce((now, column) => gaps.reduce((one, gap) => afterGap(one, column, gap), now), record);
    return moved === record ? [] : moved;
  });
  return changed.length === 0 ? register : withRecords(register, changed);
}

function afterGap(record: StoredRecord, column: ColumnId, gap: ClockGap): StoredRecord {
  const cell = record.adjustments?.[column];
  const before = record.movedExtensions?.[column];
  const after = cell?.until === undefined ? before : movedBy(gap, cell.until, before);
  if (after === undefined || after === before) return record;
  return {
    ...record,
    adjustments: { ...record.adjustments, [column]: { ...cell, until: after.until } },
    movedExtensions: { ...record.movedExtensions, [column]: after },
  };
}
