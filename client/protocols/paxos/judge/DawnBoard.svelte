<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { acceptorsOf, armyOf, proposerOf, proposersOf } from '../../../../shared/engine/game/seats.ts';
  import type { Account } from '../../../../shared/protocols/paxos/account/account.ts';
  import { gameOf } from '../../../../shared/protocols/paxos/account/ballots.ts';
  import { dawnOf } from '../../../../shared/protocols/paxos/account/dawn.ts';
  import { withStrike } from '../../../../shared/protocols/paxos/account/strike.ts';
  import type { Verdict } from '../../../../shared/protocols/paxos/judge/verdict.ts';
  import type { SessionIndex } from '../../../../shared/protocols/paxos/replay/session-index.ts';
  import type { Round } from '../../../../shared/protocols/paxos/table/table.ts';
  import { wholeTable } from '../../../../shared/protocols/paxos/table/whole.ts';
  import type { DawnBoardProps } from '../../../game/room/protocol-parts.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Board from '../../../ui/board/Board.svelte';
  import Charge from '../../../ui/board/Charge.svelte';
  import Badge from '../../../ui/parts/Badge.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import { sourceWords, tellingFor, type Stage } from './dawn-words.ts';
  import { battleOf } from './story.ts';

  /** A finished game on the board on which it was played: the whole table, and under it the armies and their charge. */
  type Props = DawnBoardProps<SessionIndex, Verdict, Account> & { stage?: Stage };
  let { index, verdict, account, reader, until = Infinity, battle, charging, stage = 'orders' }: Props = $props();

  const laptop = new MediaQuery('(min-width: 62rem)');

  const { armies } = $derived(index.header);
  const generals = $derived(acceptorsOf(armies));
  const you = $derived(reader.seat ?? null);
  const game = $derived(gameOf(index, verdict));
  const dawn = $derived(dawnOf(game, account, you));
  const isOver = $derived(until >= (index.seqs.at(-1) ?? 0));
  const rows = $derived.by(() => {
    if (stage === 'strike' || stage === 'choice') return withStrike(wholeTable(game, []), dawn.strike);
    return isOver ? dawn.table : wholeTable(game, account.mistakes, until);
  });
  const { orders } = $derived(battleOf(account, false));
  /** The armies set out from their officers' camps, on the near edge. */
  const charge = $derived(
    battle && { ...battle, orders: battle.orders.map((one) => ({ ...one, seat: proposerOf(armyOf(one.seat)) })) },
  );
  const sky = $derived(battle === null || charging ? undefined : battle.won ? 'sunrise' : 'overcast');
  const isDecided = $derived(battle !== null && !charging);
  const telling = $derived(tellingFor(account, reader));
  /** Dawn's sentence may be about one of these. Otherwise they make way for the charge. */
  const named = $derived(
    battle === null || (battle.won && dawn.carry === null)
      ? [dawn.strike?.n, dawn.overtaken?.n, dawn.unaware?.pair.n]
      : [],
  );
</script>

<div class="dawn">
  <Board far={generals} near={proposersOf(armies)} {you} {sky} grand={laptop.current}>
    {#snippet table(room)}<RoundTable
        table={rows}
        {generals}
        {you}
        {room}
        slack={60}
        pointed={stage === 'strike' ? (dawn.strike?.n ?? null) : null}
        matters={({ n }: Round) => named.includes(n)}
      />{/snippet}
    {#snippet ground(layout)}
      {#if charge !== null}<Charge battle={charge} {layout} {charging} />{/if}
    {/snippet}
  </Board>
  {#if dawn.armies.some(({ value, hasErred }) => value !== null || hasErred)}
    <ul class={{ many: armies > 3, ahead: stage !== 'orders' || !isOver }} aria-label={m.dawn_armies()}>
      {#each dawn.armies as one, i (one.army)}
        {@const { fate = 'stays', words = '' } = orders[i] ?? {}}
        {@const isAlone =
          isDecided && fate === 'repelled' && dawn.armies.filter(({ value }) => value === one.value).length === 1}
        <li>
          <Badge seat={proposerOf(one.army)} /><span class="hidden">{m.seat_army(one)}</span>
          <p class="small" data-cuts>
            <b class:fault-text={isDecided && fate === 'repelled'}>
              {isDecided || one.value === null ? words : m.army_attacks({ value: one.value })}
            </b>
            <span class={one.hasErred ? 'fault-text' : 'muted'}>
              {isAlone && one.source === 'proof' && !one.hasErred ? m.army_alone() : sourceWords(one, telling)}
            </span>
          </p>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .dawn {
    --t-charge: calc(2.5 * var(--t-mark));
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }
  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    padding: 2px;
  }
  .ahead {
    visibility: hidden;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 2px;
  }
  p {
    min-width: 0;
    line-height: 1.15;
  }
  p > * {
    display: block;
    overflow: hidden;
    line-height: inherit;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 36rem) {
    /* The flags above them tell the armies apart. */
    li > :global(.badge) {
      display: none;
    }
    li {
      align-items: start;
      text-align: center;
    }
    .many p > * {
      white-space: normal;
    }
  }
  @media (min-width: 62rem) {
    li {
      gap: var(--s-2);
    }
    p.small {
      font-size: var(--text-3);
    }
  }
</style>
