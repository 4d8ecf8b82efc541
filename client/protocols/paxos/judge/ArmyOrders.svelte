<script lang="ts">
  import { armyOf, proposerOf } from '#shared/engine/game/seats.ts';
  import type { DawnSummary } from '#shared/protocols/paxos/account/dawn.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { redMoveWords } from '../boards/table-words.ts';
  import { orderSourceWords } from './dawn-words.ts';
  import type { Narration } from './narration.ts';
  import { battleFromOrders } from './summary.ts';

  /** Each army's order and where it came from or, after a scene, what each army knew. */
  interface Props {
    dawn: DawnSummary;
    telling: Narration;
    /** The armies have fought, so those that were lost are marked. */
    showsFates: boolean;
  }
  let { dawn, telling, showsFates }: Props = $props();

  const { orders } = $derived(battleFromOrders(telling.account, false));

  /** What a friend did to the announcements for this army, which have no place in the table. */
  function blowTo(army: number): string {
    const hit = dawn.sorties.findLast(
      (one) => 'letter' in one && one.letter.kind === 'announce' && armyOf(one.letter.to) === army,
    );
    return hit && 'letter' in hit ? redMoveWords({ move: hit.move, kind: 'announce' }) : '';
  }
</script>

{#if dawn.knowledge !== null}
  <ul class="equal-columns" aria-label={m.line_knew()}>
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
{:else if dawn.armies.some(({ army, value, hasErred }) => value !== null || hasErred || blowTo(army))}
  <ul class={['equal-columns', { many: orders.length > 3 }]} aria-label={m.dawn_armies()}>
    {#each dawn.armies as one, i (one.army)}
      {const { fate, words } = $derived(orders[i] ?? { fate: 'stays', words: '' })}
      {const isLost = $derived(showsFates && fate === 'repelled')}
      {const isAlone = $derived(isLost && dawn.armies.filter(({ value }) => value === one.value).length === 1)}
      {const blow = $derived(one.hasErred ? '' : blowTo(one.army))}
      <li>
        <Badge seat={proposerOf(one.army)} /><span class="hidden">{m.seat_army(one)}</span>
        <p class="small" data-cuts>
          <b class={{ 'fault-text': isLost }}>
            {showsFates || one.value === null ? words : m.army_attacks({ value: one.value })}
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

<style>
  ul {
    padding: 2px;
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
    /* The table needs the room, so only a source that is a fault stays in sight. */
    .many .muted {
      position: absolute;
      width: 1px;
      height: 1px;
      clip-path: inset(50%);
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
