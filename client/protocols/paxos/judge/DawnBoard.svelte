<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { acceptorsOf, proposersOf } from '#shared/engine/game/seats.ts';
  import type { Account } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
  import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
  import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
  import { hasLinkCell, type Round, type Table } from '#shared/protocols/paxos/table/table.ts';
  import { wholeGameTable } from '#shared/protocols/paxos/account/whole-table.ts';
  import type { BattleDawnProps, DawnBoardProps } from '#client/game/room/protocol-parts.ts';
  import Board from '#client/ui/board/Board.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import ArmyOrders from './ArmyOrders.svelte';
  import { dawnNarrationFor, type RevealStage } from './dawn-words.ts';
  import Guess from './Guess.svelte';

  /** A finished game on the board on which it was played: the whole table, and under it the armies' orders. */
  interface Props extends DawnBoardProps<SessionIndex, Verdict, Account> {
    stage?: RevealStage;
    /** The number of the round that the line explains, once the reveal is over. */
    pointed?: number | null;
    /** Takes the place of the whole table, during a proof. */
    picture?: Table | undefined;
    predictions?: BattleDawnProps['predictions'];
    /** During the reveal: how many rows are shown, the round that is being described, and all the rounds that will be. */
    turning?: { readonly turned: number; readonly pointed: number | null; readonly told: readonly Round[] } | undefined;
  }
  let {
    index,
    verdict,
    account,
    reader,
    until = Infinity,
    stage = 'orders',
    pointed = null,
    picture,
    predictions = [],
    turning,
  }: Props = $props();

  const laptop = new MediaQuery('(min-width: 62rem)');

  const { armies } = $derived(index.header);
  const generals = $derived(acceptorsOf(armies));
  const you = $derived(reader.seat ?? null);
  const game = $derived(analyseGame(index, verdict));
  const dawn = $derived(dawnSummaryOf(game, account));
  const isOver = $derived(until >= (index.seqs.at(-1) ?? 0));
  const isTurning = $derived((turning?.turned ?? Infinity) < dawn.table.length);
  const rows = $derived.by(() => {
    if (picture !== undefined) return picture;
    if (stage === 'strike' || stage === 'choice') return dawn.struck;
    // Hide the outline of the general who links two rounds until the reveal's `link` scene.
    if (turning !== undefined && turning.turned < Infinity)
      return dawn.table.map((row) => ({ ...row, cells: row.cells.map((cell) => ({ ...cell, isLink: false })) }));
    return isOver ? dawn.table : wholeGameTable(game, account.mistakes, until);
  });
  /** The rounds that dawn's sentence may mention. The others fold first. */
  const named = $derived.by(() => {
    if (picture !== undefined) return picture.map(({ n }) => n);
    if (turning !== undefined)
      return [dawn.strike, ...turning.told, ...dawn.table.filter(hasLinkCell)].map((round) => round?.n);
    if (dawn.sorties.length > 0)
      return rows.flatMap(({ n, blow, cells }) => (blow || cells.some((one) => one.blow) ? n : []));
    return [dawn.strike?.n, dawn.overtaken?.n, dawn.unaware?.pair.n];
  });
</script>

<div class="dawn">
  <Board far={generals} near={proposersOf(armies)} {you} grand={laptop.current} farOnly>
    {#snippet camp(seat)}
      <Guess guess={predictions.find((one) => one.seat === seat)} {account} isRevealed={!isTurning} />
    {/snippet}
    {#snippet table(room, slack)}
      <RoundTable
        table={rows}
        {generals}
        {you}
        {room}
        {slack}
        turned={turning?.turned ?? Infinity}
        pointed={turning?.pointed ?? pointed}
        matters={({ n }: Round) => named.includes(n)}
      />
    {/snippet}
  </Board>
  {#if turning === undefined && stage === 'orders' && isOver}
    <ArmyOrders {dawn} telling={dawnNarrationFor(account, reader)} showsFates={false} />
  {/if}
</div>

<style>
  .dawn {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }
</style>
