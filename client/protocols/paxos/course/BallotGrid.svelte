<script lang="ts">
  import { acceptorOf, armyOf } from '#shared/engine/game/seats.ts';
  import type { Cell, Row as TableRow, Table } from '#shared/protocols/paxos/table/table.ts';
  import { m } from '#messages';
  import { seatLabel } from '#client/ui/words/seats.ts';
  import type { CellAction } from '../boards/RoundCell.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import { pairLabel } from '../words/letters.ts';
  import { CHOSEN, GENERALS, reportsFrom, type BallotRow } from './induction.ts';

  /** A history of ballots as a table of rounds, with a last row for the ballot that comes next. */
  interface Props {
    rows: readonly BallotRow[];
    generals?: readonly number[];
    /** The number of the chosen row. */
    chosenAt?: number;
    marked: boolean;
    /** The generals whom the next ballot asks. Null hides that ballot's row. */
    asked: readonly number[] | null;
    /** A wrong value, shown as if the asked generals had accepted it. */
    rival: string | null;
    onask: ((general: number) => void) | undefined;
  }
  let { rows, generals = GENERALS, chosenAt = CHOSEN.n, marked, asked, rival, onask }: Props = $props();

  const reports = $derived(reportsFrom(rows, asked ?? []));
  const next = $derived(rows.length + 1);

  const cellsOf = (cell: (general: number) => Omit<Cell, 'general'>): readonly Cell[] =>
    generals.map((general) => ({ general: acceptorOf(general), ...cell(general) }));

  const past = ({ n, value, accepted }: BallotRow): TableRow => ({
    n,
    value,
    officer: null,
    verdict: marked && n === chosenAt ? 'chosen' : undefined,
    cells: cellsOf((general) => ({
      state: accepted.includes(general) ? 'accepted' : 'unasked',
      isLink: reports.get(general)?.n === n,
    })),
  });

  const coming = (): TableRow => ({
    n: next,
    value: rival,
    officer: null,
    ...(rival !== null && { verdict: 'clash', broke: 'O4' }),
    cells: cellsOf((general) =>
      reports.has(general)
        ? { state: rival === null ? 'promised' : 'accepted', promise: { report: reports.get(general) ?? null } }
        : { state: onask === undefined && reports.size > 0 ? 'unasked' : 'unknown' },
    ),
  });

  const table = $derived<Table>([...rows.map(past), ...(asked === null ? [] : [coming()])]);

  function press({ n }: TableRow, { general, promise }: Cell): CellAction | undefined {
    if (onask === undefined || n !== next) return undefined;
    const who = seatLabel(general);
    return {
      label: promise?.report ? `${who}: ${pairLabel(promise.report)}` : m.highest_ask_general({ who }),
      title: promise === undefined ? m.highest_ask() : undefined,
      pressed: promise !== undefined,
      onpress: () => onask(armyOf(general)),
    };
  }
</script>

<RoundTable {table} generals={generals.map(acceptorOf)} headed {press} />
