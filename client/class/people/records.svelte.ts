/** The class's student records. They are large, so they are fetched only while a component shows them. */
import type { RecordCommand, RecordView } from '#shared/class/people/records/records.ts';
import type { ClassModel } from '../base/class-model.svelte.ts';
import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';
import { LiveQuery } from '../base/fetched.svelte.ts';

/** Every arrival changes the records, and a whole class arrives at once. */
const PAUSE_MS = 1000;

interface Records {
  /** Null until they have arrived. */
  readonly all: readonly RecordView[] | null;
  readonly refusal: Failure | null;
  readonly run: (command: RecordCommand) => Promise<Failure | null>;
}

export function watchRecords(
  model: Pick<ClassModel, 'view' | 'status' | 'request'>,
  isWanted = (): boolean => true,
): Records {
  const changes = (): number | null => {
    const { view, status } = model;
    return isWanted() && view?.role === 'instructor' && status.state === 'online' ? view.records.changes : null;
  };
  const fetched = new LiveQuery(() => model.request('records', {}), changes, { pause: () => PAUSE_MS });
  return {
    get all() {
      return fetched.answer?.records ?? null;
    },
    get refusal() {
      return fetched.refusal;
    },
    run: async (command) => {
      const reply = await withRetry(() => model.request('records', { command }));
      if (!reply.ok) return reply;
      fetched.answer = reply;
      return null;
    },
  };
}
