/** Which rounds a finished game's result shows, when the others must fold to leave room for its picture. */
import { causesIn } from '#shared/engine/replay/diagnosis.ts';
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { DawnSummary } from '#shared/protocols/paxos/account/dawn.ts';
import type { PlayerDebrief } from '#shared/protocols/paxos/account/what-if.ts';
import { countCells, hasLinkCell, type Row, type Table } from '#shared/protocols/paxos/table/table.ts';

/**
 * The `most` rows that say most to the reader, whose own `part` the result's sentence may tell. However small `most` is,
 * they include what the verdict names: the first round to choose each time, and the round of a failure's cause.
 */
export function resultRowsOf(dawn: DawnSummary, account: Account, part: PlayerDebrief | null, most: number): Table {
  const { table, strike, overtaken, unaware } = dawn;
  const causes = causesIn(account);
  const { letter } = causes.find((one) => one === part?.mistake) ?? causes[0] ?? {};
  const causeRound = letter && 'n' in letter ? letter.n : null;

  const isMarked = (row: Row): boolean => row.broke !== undefined || row.cells.some(({ broke }) => broke);
  const isNamed = (row: Row): boolean =>
    row === table.find(({ verdict, value }) => verdict !== undefined && value === row.value) ||
    (row.n === causeRound && isMarked(row));
  const tests: readonly ((row: Row) => boolean)[] = [
    isNamed,
    isMarked,
    ({ n }) => n === part?.move?.n,
    hasLinkCell,
    ({ n }) => [strike?.n, overtaken?.n, unaware?.pair.n].includes(n),
    ({ blow, cells }) => blow !== undefined || cells.some((cell) => cell.blow),
    (row) => countCells(row, 'accepted') > 0,
    (row) => table.length <= most || (row === table.at(-1) && !table.some(isNamed)),
  ];
  const ranked = new Set(tests.flatMap((test) => table.filter(test)));
  return [...ranked].slice(0, Math.max(most, table.filter(isNamed).length));
}
