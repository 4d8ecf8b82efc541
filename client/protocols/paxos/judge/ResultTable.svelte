<script lang="ts">
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import type { Account } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
  import type { PlayerDebrief } from '#shared/protocols/paxos/account/what-if.ts';
  import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
  import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
  import type { BattleDawnProps, FinishedGame } from '#client/game/room/protocol-parts.ts';
  import Camps from '#client/ui/board/Camps.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import ArmyOrders from './ArmyOrders.svelte';
  import { dawnNarrationFor } from './dawn-words.ts';
  import Guess from './Guess.svelte';
  import { resultRowsOf } from './result-rows.ts';

  /** The rounds behind a result, and the armies' orders. It has no scenery, because the result has a picture of its own. */
  interface Props extends FinishedGame<SessionIndex, Verdict, Account> {
    part?: PlayerDebrief | null;
    predictions?: BattleDawnProps['predictions'];
    /** How many rounds there is room for. */
    most?: number;
    /** For a short screen: the rows are low, and the orders are left to the picture and to screen readers. */
    dense?: boolean;
  }
  let { index, verdict, account, reader, part = null, predictions = [], most = 6, dense = false }: Props = $props();

  const generals = $derived(acceptorsOf(index.header.armies));
  const you = $derived(reader.seat ?? null);
  const dawn = $derived(dawnSummaryOf(analyseGame(index, verdict), account));

  let width = $state(0);
</script>

<div class="result">
  {#if dawn.table.length > 0}
    <div class="names">
      <div bind:clientWidth={width}>
        <Camps seats={generals} down={[]} {you} compact={false} {width} room={width / generals.length} isHeading>
          {#snippet camp(seat)}
            <Guess guess={predictions.find((one) => one.seat === seat)} {account} isRevealed />
          {/snippet}
        </Camps>
      </div>
    </div>
    <div class="on-valley">
      <RoundTable table={dawn.table} {generals} {you} only={resultRowsOf(dawn, account, part, most)} low {dense} />
    </div>
  {/if}
  <div class={{ hidden: dense }}>
    <ArmyOrders {dawn} telling={dawnNarrationFor(account, reader)} showsFates={account.isStopped !== true} />
  </div>
</div>

<style>
  .result {
    --gutter: 4.25rem;
  }
  .names {
    padding: 0 4px 0 var(--gutter);
  }
  .names :global(li) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 1px;
    padding-inline: 1px;
  }
  /* A cell's outline needs this gap above the row's verdict. */
  .result :global(.dense tr) {
    row-gap: 2px;
  }
  @media (min-width: 62rem) {
    .result {
      --gutter: 6.5rem;
    }
    .names {
      padding-block: var(--s-1);
    }
  }
</style>
