import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import type { Row, Table } from '#shared/protocols/paxos/table/table.ts';
import type { WrongMove } from '#client/ui/words/wrong-move.ts';

/** The row that a wrong move belongs to. A move without a letter has no number, so its entry or its time decides. */
export function rowOfWrongMove(table: Table, { facts }: WrongMove): Row | undefined {
  const n = facts['n'] || facts['written_n'] || facts['accepted_n'] || facts['promised'];
  const rows = n ? table.filter((row) => row.n === n) : table;
  const sameTime = rows.findLast(({ value }) => value === facts['time']);
  return sameTime ?? (n ? rows.at(-1) : undefined);
}

/** Marks a player's wrong move on their own table, as dawn does: a general's in their cell, and an officer's on the row. */
export function withWrongMove(table: Table, seat: Seat, move: WrongMove): Table {
  const wrong = rowOfWrongMove(table, move);
  // A sentence is named after its rule, as G7_entry is.
  const broke = move.sentence.replace(/_.*/, '') as RuleId;
  return table.map((row) => {
    if (row !== wrong) return row;
    if (!isAcceptor(seat)) return { ...row, broke };
    return { ...row, cells: row.cells.map((cell) => (cell.general === seat ? { ...cell, broke } : cell)) };
  });
}
