/**
 * Turns stored rows that are damaged beyond repair into records that are marked as damaged. Nothing in such a row is
 * trusted. It is used only to guess whose it was, and is kept for the instructor to read.
 */
import { recordOf, withRecords, type NameOf, type Register, type StoredRecord } from './records.ts';
import {
  COUNTER_ROW_KEY,
  LEFT_OUT_ROW_KEY,
  PREFIX,
  recordsInRows,
  registerFromRows,
  WAITING,
} from './stored-records.ts';
import { COLLEAGUE_ID } from '../team.ts';

export interface CheckedRows {
  readonly intact: ReadonlyMap<string, string>;
  readonly damaged: ReadonlyMap<string, string>;
}

/** A PIN could be worked out from its hash. Damage may have hit a field's name or its value, so either gives a hash away. */
const withoutSecrets = (text: string): string => text.replaceAll(/(?<="(?:salt|hash|token)":")[^"]*|[\w-]{43,}/g, '…');

/** Null if nothing is damaged or missing. `pseudonyms`: all that the log knows. */
export function salvagedRegister(
  roster: CheckedRows,
  names: CheckedRows,
  pseudonyms: readonly string[],
): Register | null {
  const nameOf: NameOf = (who) => names.intact.get(who) ?? null;
  const owned = new Set(recordsInRows(roster.intact).flatMap((record) => record.pseudonyms));
  // The rows of earlier releases have no pseudonyms.
  const hasRecords = [...roster.intact.keys(), ...roster.damaged.keys()].some(
    (row) => row === COUNTER_ROW_KEY || row.startsWith(PREFIX),
  );
  const strays = new Set(hasRecords ? pseudonyms.filter((who) => !owned.has(who) && nameOf(who) !== null) : []);
  if (roster.damaged.size + names.damaged.size + strays.size === 0) return null;

  let register = registerFromRows(
    roster.intact,
    pseudonyms.filter((who) => !strays.has(who)),
    nameOf,
  );
  const add = (record: Omit<StoredRecord, 'id'>, formerId?: string): void => {
    const isFree = formerId !== undefined && !register.stored.has(formerId);
    const numbered = isFree ? Math.max(register.numbered, Number(formerId.slice(1)) || 0) : register.numbered + 1;
    register = withRecords({ ...register, numbered }, [{ id: isFree ? formerId : `r${numbered}`, ...record }]);
  };
  const mark = (record: StoredRecord | undefined, damaged: string): void => {
    if (record === undefined) add({ pseudonyms: [], damaged });
    else register = withRecords(register, [{ ...record, damaged: `${record.damaged ?? ''} ${damaged}`.trim() }]);
  };

  // These rows can be dropped: the counter is recomputed, people can be unticked again, and a waiting account can sign in again.
  const rows = [...roster.damaged].filter(
    ([row]) => row !== COUNTER_ROW_KEY && row !== LEFT_OUT_ROW_KEY && !row.startsWith(WAITING),
  );
  for (const [row, text] of rows) {
    const owner = hasRecords ? null : recordOf(register, row.split('.')[0] ?? '');
    const own = [...strays].filter((who) => rows.length === 1 || text.includes(`"${who}"`));
    for (const who of own) strays.delete(who);
    const name = own.length === 0 ? /"name":"([^"]+)"/.exec(text)?.[1] : undefined;
    const entry = name === undefined ? undefined : { name, id: null, email: null, username: null };
    // Reuse the record's former id, so that it keeps the records merged into it and the homework assigned to it.
    const formerId = /^record (r[sp]?\d+)$/.exec(row)?.[1] ?? /"id":"(r[sp]?\d+)"/.exec(text)?.[1];
    if (owner === null) add({ pseudonyms: own, entry, damaged: withoutSecrets(text) }, formerId);
    else mark(owner.parts[0], withoutSecrets(text));
  }
  for (const who of strays) add({ pseudonyms: [who], damaged: '' }, `r${who}`);
  for (const [who, text] of names.damaged) if (!COLLEAGUE_ID.test(who)) mark(recordOf(register, who)?.parts[0], text);
  return register;
}
