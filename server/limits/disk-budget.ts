/** The disk budget. Near it, nothing new is opened. At it, only classes go on, in the tenth that is reserved for them. */
import type { Log } from '#shared/host/base/deps.ts';
import type { DiskUse } from '#shared/host/base/store.ts';

const NEARLY_FULL = 0.9;

export class DiskBudget {
  readonly #bytes: number;
  readonly #measure: (() => Promise<DiskUse>) | undefined;
  readonly #log: Pick<Log, 'warn'>;
  #share = 0;
  /** False while a measurement is under way, and once it is clear that there is no budget. */
  #shouldMeasure = true;

  /** With `bytes` 0, only the size of the disk counts. Without `measure`, the store uses no disk. */
  constructor(bytes: number, measure: (() => Promise<DiskUse>) | undefined, log: Pick<Log, 'warn'>) {
    this.#bytes = bytes === 0 ? Infinity : bytes;
    this.#measure = measure;
    this.#log = log;
  }

  /** How much of the budget was in use at the last measurement. 1 is all of it. */
  get share(): number {
    return this.#share;
  }

  get isNearlyFull(): boolean {
    return this.#share >= NEARLY_FULL;
  }

  get isFull(): boolean {
    return this.#share >= 1;
  }

  /** If the measurement fails, the previous one is kept. The store's own failures are reported elsewhere. */
  async refresh(): Promise<void> {
    if (this.#measure === undefined || !this.#shouldMeasure) return;
    this.#shouldMeasure = false;
    const use = await this.#measure().catch(() => null);
    if (use !== null) {
      const budget = Math.min(this.#bytes, use.used + use.free);
      if (budget === Infinity) return;
      if (!this.isNearlyFull && use.used >= NEARLY_FULL * budget) {
        this.#log.warn(
          { usedBytes: use.used, budgetBytes: budget },
          'storage is nearly full, so new rooms, forks and classes are refused; free up disk space, raise diskBytes in LIMITS, or set longestDays there to delete classes’ old games',
        );
      }
      this.#share = use.used / budget;
    }
    this.#shouldMeasure = true;
  }
}
