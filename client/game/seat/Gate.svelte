<script lang="ts">
  import Card from '../../ui/board/Card.svelte';
  import type { PinnedCard } from '../../ui/board/pieces.ts';
  import { m } from '#messages';
  import { StableSlots } from './stable-slots.svelte.ts';

  /**
   * The waiting letters from one sender, the most urgent first. Those that don't fit or have no action appear only as a
   * count. A blank card holds the place of a letter that has just gone.
   */
  let { letters }: { letters: readonly PinnedCard[] } = $props();

  /** A laptop's letters are larger, and need more height. */
  const shown = innerHeight >= (matchMedia('(min-width: 62rem)').matches ? 900 : 780) ? 3 : 2;

  /** Old letters that nobody waits for take one place at most. */
  const oldest = $derived(letters.find(({ look }) => look === 'old'));
  const slots = new StableSlots(
    () => letters.filter((one) => one.look === 'blank' || (one.onpress && (one.look !== 'old' || one === oldest))),
    shown,
  );
  const piled = $derived(letters.filter((one) => one.look !== 'blank' && !slots.items.includes(one)).length);
  const used = $derived(slots.items.findLastIndex(Boolean) + 1);
</script>

<div class={['gate', { piled: piled > 0 }]}>
  {#each slots.items.slice(0, used) as letter, i (letter?.key ?? i)}
    <div class="place">
      {#if letter !== null}<Card {...letter} />{/if}
    </div>
  {/each}
  {#if piled > 0}<b class="small" role="img" aria-label={m.board_waiting({ count: piled })}>+{piled}</b>{/if}
</div>

<style>
  .gate {
    --card-growth: 0.6;
    position: relative;
    display: flex;
    flex-direction: column-reverse;
    gap: 3px;
    width: min(100%, clamp(6.25rem, 12vw, 9rem) + 4 * var(--grow));
    margin-inline: auto;
  }
  .place {
    display: grid;
    grid-template: calc(var(--touch) + var(--card-growth) * var(--grow)) / minmax(0, 1fr);
  }
  :global(.crowded) .place :global(*) {
    padding-block: 0;
    line-height: 0.97;
  }
  .piled {
    padding-top: 0.75rem;
  }
  .piled .place:last-of-type {
    border-radius: var(--r-paper);
    box-shadow:
      0 -5px 0 -2px var(--edge),
      0 -10px 0 -4px var(--line);
  }
  b {
    position: absolute;
    top: 0;
    right: 0;
    padding: 0 var(--s-1);
    border-radius: var(--r-round);
    background: var(--on-valley);
    box-shadow: 0 0 0 1px var(--valley-deep);
    color: var(--valley-deep);
    line-height: 1.15;
  }
</style>
