/** Orders the students' records, and finds them by pseudonym. Only the server decides who is who. */
import type { RecordView } from '../../../shared/class/records.ts';
import { IDENTIFIERS, type Identifiers } from '../../../shared/class/roster.ts';

/** Records by pseudonym. */
export type Students = ReadonlyMap<string, Pick<RecordView, 'record' | 'name' | keyof Identifiers>>;

export function byAlias(records: readonly RecordView[]): Students {
  return new Map(records.flatMap((record) => record.aliases.map(({ who }) => [who, record] as const)));
}

/** Sorts Chinese names by pronunciation, as class lists do. Rows without a name come last. */
const COLLATOR = new Intl.Collator(['zh-CN', 'en'], { numeric: true });

export function byName({ name: one }: Pick<RecordView, 'name'>, { name: other }: Pick<RecordView, 'name'>): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null);
  return COLLATOR.compare(one, other);
}

/** The identifiers that any of these students has. They become the last columns of the attempts and the moves. */
export function identifierColumns(students: readonly (Identifiers | undefined)[]): readonly string[] {
  return IDENTIFIERS.filter((field) => students.some((student) => (student?.[field] ?? null) !== null));
}

export function identifierCells(student: Identifiers | undefined): Readonly<Record<string, string>> {
  return Object.fromEntries(IDENTIFIERS.map((field) => [field, student?.[field] ?? '']));
}
