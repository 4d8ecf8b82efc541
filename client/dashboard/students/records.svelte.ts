/** The class's student records. They are large, so they are fetched only while a component shows them. */
import { untrack } from 'svelte';
import type { RecordCommand, RecordView } from '../../../shared/class/records.ts';
import type { ClassModel } from '../../class/class-model.svelte.ts';
import { withRetry, type Refusal } from '../../net/retry-when-busy.ts';

type Source = Pick<ClassModel, 'view' | 'status' | 'request'>;

class Records {
  /** Null until they have arrived. */
  all = $state.raw<readonly RecordView[] | null>(null);
  /** Why the last fetch failed. */
  refusal = $state.raw<Refusal | null>(null);
  readonly #model: Source;
  #fetched: number | null = null;
  #isFetching = false;

  constructor(model: Source) {
    this.#model = model;
  }

  get changes(): number | null {
    const { view, status } = this.#model;
    return view?.role === 'instructor' && status.state === 'online' ? view.records.changes : null;
  }

  /** Every arrival changes the records, so only one request is in flight at a time. */
  async refresh(): Promise<void> {
    const { changes } = this;
    // A restarted server may count its changes afresh.
    if (changes === null) this.#fetched = null;
    if (this.#isFetching || changes === this.#fetched) return;
    this.#isFetching = true;
    this.refusal = await this.run();
    this.#isFetching = false;
    if (this.refusal !== null) return;
    this.#fetched = changes;
    await this.refresh();
  }

  async run(command?: RecordCommand): Promise<Refusal | null> {
    const reply = await withRetry(() => this.#model.request('records', command === undefined ? {} : { command }));
    if (!reply.ok) return reply;
    this.all = reply.records;
    return null;
  }
}

const byModel = new WeakMap<Source, Records>();

/** Keeps the records current until the calling component is destroyed. */
export function watchRecords(model: Source, isWanted = (): boolean => true): Records {
  const records = byModel.get(model) ?? new Records(model);
  byModel.set(model, records);
  $effect(() => {
    if (!isWanted()) return;
    void records.changes;
    untrack(() => void records.refresh());
  });
  return records;
}
