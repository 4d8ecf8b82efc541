<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { acceptorsOf, armyOf, proposerOf, proposersOf, type Seat } from '#shared/engine/game/seats.ts';
  import type { Account } from '#shared/protocols/paxos/account/account.ts';
  import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
  import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
  import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
  import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
  import { hasLinkCell, type Round, type Table } from '#shared/protocols/paxos/table/table.ts';
  import { wholeGameTable } from '#shared/protocols/paxos/account/whole-table.ts';
  import type { BattleDawnProps, DawnBoardProps } from '#client/game/room/protocol-parts.ts';
  import { m } from '#messages';
  import { takesCamp } from '#client/ui/board/battle.ts';
  import Board from '#client/ui/board/Board.svelte';
  import Charge from '#client/ui/board/Charge.svelte';
  import { chargeGroundOf } from '#client/ui/board/layout.ts';
  import Badge from '#client/ui/parts/Badge.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import RoundTable from '../boards/RoundTable.svelte';
  import { redMoveWords } from '../boards/table-words.ts';
  import { orderSourceWords, dawnNarrationFor, type RevealStage } from './dawn-words.ts';
  import { battleFromOrders } from './summary.ts';

  /** A finished game on the board on which it was played: the whole table, and under it what became of the armies. */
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
    battle,
    stage = 'orders',
    pointed = null,
    picture,
    predictions = [],
    turning,
  }: Props = $props();

  /** On a laptop the table leaves the armies this much of the valley, unless it would have to scroll. In pixels. */
  const FLOOR = 130;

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
  const { orders } = $derived(battleFromOrders(account, false));
  /** The armies set out from their officers' camps, on the near edge. */
  const charge = $derived(
    battle && { ...battle, orders: battle.orders.map((one) => ({ ...one, seat: proposerOf(armyOf(one.seat)) })) },
  );
  const sky = $derived(battle === null ? undefined : battle.won ? 'sunrise' : 'overcast');
  const isTaken = $derived(battle !== null && takesCamp(battle));
  const telling = $derived(dawnNarrationFor(account, reader));
  /** The rounds that dawn's sentence may mention. The others can be folded to make room for the armies. */
  const named = $derived.by(() => {
    if (picture !== undefined) return picture.map(({ n }) => n);
    if (turning !== undefined)
      return [dawn.strike, ...turning.told, ...dawn.table.filter(hasLinkCell)].map((round) => round?.n);
    if (dawn.sorties.length > 0)
      return rows.flatMap(({ n, blow, cells }) => (blow || cells.some((one) => one.blow) ? n : []));
    const isNamed = battle === null || (battle.won && dawn.carry === null);
    return isNamed ? [dawn.strike?.n, dawn.overtaken?.n, dawn.unaware?.pair.n] : [];
  });
  const floor = $derived(laptop.current && battle !== null ? FLOOR : 0);

  /** What a friend did to the announcements for this army, which have no place in the table. */
  function blowTo(army: number): string {
    const hit = dawn.sorties.findLast(
      (one) => 'letter' in one && one.letter.kind === 'announce' && armyOf(one.letter.to) === army,
    );
    return hit && 'letter' in hit ? redMoveWords({ move: hit.move, kind: 'announce' }) : '';
  }
</script>

{#snippet guess(seat: Seat)}
  {const own = $derived(predictions.find((one) => one.seat === seat))}
  {#if own !== undefined}
    {const isJudged = $derived(!isTurning && account.outcome !== 'broken' && !account.isStopped)}
    {const isRight = $derived(own.stands === (account.chosen[0]?.value === own.value))}
    <p class={['guess small', isJudged && (isRight ? 'right' : 'wrong')]}>
      {#if isJudged}<Icon name={isRight ? 'check' : 'close'} />{/if}
      {(own.stands ? m.guess_said_stands : m.guess_said_falls)(own)}
      {#if isJudged}<span class="hidden">{isRight ? m.guess_right() : m.guess_wrong()}</span>{/if}
    </p>
  {/if}
{/snippet}

<div class="dawn">
  <Board far={generals} near={proposersOf(armies)} {you} {sky} {isTaken} grand={laptop.current} camp={guess} farOnly>
    {#snippet table(room, slack)}
      <RoundTable
        table={rows}
        {generals}
        {you}
        room={room - floor}
        slack={floor + slack}
        turned={turning?.turned ?? Infinity}
        pointed={turning?.pointed ?? pointed}
        matters={({ n }: Round) => named.includes(n)}
      />
    {/snippet}
    {#snippet ground(layout)}
      {#if charge !== null}<Charge battle={charge} field={chargeGroundOf(layout)} charging={false} />{/if}
    {/snippet}
  </Board>
  {#if turning === undefined && dawn.knowledge !== null}
    <ul class={['equal-columns', { ahead: stage !== 'orders' || !isOver }]} aria-label={m.line_knew()}>
      {#each dawn.knowledge as { army, value, prover } (army)}
        <li>
          <Badge seat={proposerOf(army)} /><span class="hidden">{m.seat_army({ army })}</span>
          <p class="small" data-cuts>
            {#if value === null}
              <b>{m.knows_no()}</b><span class="muted">{m.army_untold()}</span>
            {:else if prover === null}
              <b>{m.replay_told({ value })}</b>
            {:else}
              <b class="knows">{m.watch_knows({ value })}</b>
              <span class="muted">{m.army_proved({ who: telling.who(prover.seat, prover.seq) })}</span>
            {/if}
          </p>
        </li>
      {/each}
    </ul>
  {:else if
    turning === undefined && dawn.armies.some(({ army, value, hasErred }) => value !== null || hasErred || blowTo(army))
  }
    <ul
      class={['equal-columns', { many: armies > 3, ahead: stage !== 'orders' || !isOver }]}
      aria-label={m.dawn_armies()}
    >
      {#each dawn.armies as one, i (one.army)}
        {const { fate, words } = $derived(orders[i] ?? { fate: 'stays', words: '' })}
        {const isLost = $derived(battle !== null && fate === 'repelled')}
        {const isAlone = $derived(isLost && dawn.armies.filter(({ value }) => value === one.value).length === 1)}
        {const blow = $derived(one.hasErred ? '' : blowTo(one.army))}
        <li>
          <Badge seat={proposerOf(one.army)} /><span class="hidden">{m.seat_army(one)}</span>
          <p class="small" data-cuts>
            <b class={{ 'fault-text': isLost }}>
              {battle !== null || one.value === null ? words : m.army_attacks({ value: one.value })}
            </b>
            <span class={one.hasErred || blow !== '' ? 'fault-text' : 'muted'}>
              {blow ||
                (isAlone && one.source === 'proof' && !one.hasErred ? m.army_alone() : orderSourceWords(one, telling))}
            </span>
          </p>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .dawn {
    --t-charge: 0s;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }
  ul {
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
  .knows {
    color: var(--known);
  }
  .guess {
    justify-self: center;
    padding: 1px 2px;
    border: 1px dashed var(--line);
    border-radius: var(--r-control);
    text-align: center;
  }
  .guess :global(.icon) {
    display: inline-block;
    width: 0.9em;
    height: 0.9em;
    vertical-align: -0.1em;
  }
  .right {
    border: 1px solid var(--army-3);
    background: var(--army-3-soft);
  }
  .wrong {
    color: var(--ink-2);
  }
  p {
    min-width: 0;
    line-height: 1.15;
  }
  li p > * {
    display: block;
    overflow: hidden;
    line-height: inherit;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 36rem) {
    li > :global(.badge) {
      width: 1.125rem;
      height: 1.125rem;
    }
    .many li {
      flex-direction: column;
      justify-content: start;
      text-align: center;
    }
    .many li p > * {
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
