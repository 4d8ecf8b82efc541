import type { RecordView } from '../../../shared/class/students/records.ts';

/** Sorts Chinese names by pronunciation, as class lists do. Rows without a name come last. */
const COLLATOR = new Intl.Collator(['zh-CN', 'en'], { numeric: true });

export function byName({ name: one }: Pick<RecordView, 'name'>, { name: other }: Pick<RecordView, 'name'>): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null);
  return COLLATOR.compare(one, other);
}
