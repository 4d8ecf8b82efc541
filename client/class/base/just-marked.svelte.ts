import type { RecordId } from '#shared/class/base/people.ts';

/** The students for whom the instructor has just saved a mark or a note, which only a device with proof is shown. */
export const justMarked = $state<{ code: string; records: readonly RecordId[] }>({ code: '', records: [] });

export function offerApproval(code: string | undefined, records: readonly RecordId[]): void {
  justMarked.code = code ?? '';
  justMarked.records = records;
}
