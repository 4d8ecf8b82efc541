<script lang="ts">
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import type { Account } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
  import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
  import type { PlayerLog } from '#shared/protocols/paxos/replay/retry.ts';
  import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
  import { playerTable } from '#shared/protocols/paxos/table/seen.ts';
  import { countCells, type Row } from '#shared/protocols/paxos/table/table.ts';
  import { wholeGameTable } from '#shared/protocols/paxos/account/whole-table.ts';
  import type { ThumbnailProps } from '#client/protocol.ts';
  import RoundTable from './RoundTable.svelte';

  /** The few rounds that say most about a finished game. */
  let { game }: ThumbnailProps<SessionIndex, Verdict, Account, PlayerLog> = $props();

  const ROWS = 3;

  const { armies } = $derived(('log' in game ? game.log : game.index).header);
  const table = $derived.by(() => {
    if ('index' in game) return wholeGameTable(analyseGame(game.index, game.verdict), game.account.mistakes);
    const { header, seat, events } = game.log;
    return playerTable(events.reduce(viewEvent, newView(header, seat)), 'letters');
  });
  const rows = $derived.by(() => {
    const firsts = ['chosen', 'clash'].map((kind) => table.find(({ verdict }) => verdict === kind));
    const weight = (row: Row): number => (firsts.includes(row) ? armies + 1 : countCells(row, 'accepted'));
    const kept = [...table].sort((a, b) => weight(a) - weight(b)).slice(-ROWS);
    return table.filter((row) => kept.includes(row));
  });
</script>

<RoundTable table={rows} generals={acceptorsOf(armies)} mini />
