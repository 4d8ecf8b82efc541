/** Finds the students' records by pseudonym, for the exports. Only the server decides who is who. */
import type { RecordView } from '#shared/class/people/records/records.ts';
import { IDENTIFIERS, type Identifiers } from '#shared/class/people/roster/roster.ts';

export type StudentsByAlias = ReadonlyMap<string, Pick<RecordView, 'record' | 'name' | keyof Identifiers>>;

export function indexByAlias(records: readonly RecordView[]): StudentsByAlias {
  return new Map(records.flatMap((record) => record.aliases.map(({ who }) => [who, record] as const)));
}

/** The identifier fields that any of these students has. They are the last columns of the exported files. */
export function identifierColumns(students: readonly (Identifiers | undefined)[]): readonly string[] {
  return IDENTIFIERS.filter((field) => students.some((student) => (student?.[field] ?? null) !== null));
}

export function identifierCells(student: Identifiers | undefined): Readonly<Record<string, string>> {
  return Object.fromEntries(IDENTIFIERS.map((field) => [field, student?.[field] ?? '']));
}
