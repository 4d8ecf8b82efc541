<script lang="ts">
  import Stamp from '../../ui/board/Stamp.svelte';
  import Delay from './Delay.svelte';
  import type { Offer } from './offer.ts';
  import Row from './Row.svelte';

  /** A row of stamps. If its moves change, all of its stamps are replaced, so that none slides into another's place. */
  interface Props {
    label: string;
    offers: readonly Offer[];
    /** Whether the stamps have keyboard shortcuts. Only the desk's own row does. */
    hasKeys?: boolean;
    firstKey?: number;
    /** Gives the game time, for drawing the stamps' delays. */
    now?: () => number;
  }
  let { label, offers, hasKeys = true, firstKey = 1, now }: Props = $props();

  const layout = $derived(offers.map(({ key }) => key).join());
</script>

{#key layout}
  <div class={{ tight: offers.length > 2 }}>
    <Row {label} bare>
      {#each offers as { key, delay, ...stamp }, i (key)}
        <Stamp
          {...stamp}
          {...delay && { detail: '' }}
          move={key}
          aria-keyshortcuts={hasKeys ? `${i + firstKey}` : undefined}
        >
          {#if delay && now}<Delay {...delay} {now} />{/if}
        </Stamp>
      {/each}
    </Row>
  </div>
{/key}

<style>
  div :global(button.stamp[disabled]) {
    position: relative;
    isolation: isolate;
    border-style: dashed;
    background: none;
  }
  /* Waiting is a state, and a filled stamp would look like the one to press. */
  div :global(button.stamp[data-move='wait'][aria-pressed='true']) {
    border-color: transparent;
    background: var(--sunk);
    color: var(--ink-2);
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .tight :global(.stamp b) {
      font-size: var(--text-2);
    }
  }
</style>
