<script lang="ts">
  import Stamp from '../../ui/board/Stamp.svelte';
  import type { Offer } from './offer.ts';
  import Row from './Row.svelte';

  /**
   * A row of stamps. When a letter changes them, the new ones ignore taps for a moment, because those were meant for the old
   * ones. Create the row anew after the player's own tap, which needs no such wait.
   */
  interface Props {
    label: string;
    /** Set if it is too early for these stamps. */
    step?: 'ahead' | undefined;
    offers: readonly Offer[];
    /** Whether the stamps have keyboard shortcuts. Only the desk's own row does. */
    hasKeys?: boolean;
    firstKey?: number;
  }
  let { label, step, offers, hasKeys = true, firstKey = 1 }: Props = $props();

  /** How long new stamps ignore taps, which may be meant for a stamp that has gone. The CSS uses the same duration. */
  const REST_MS = 700;

  const layout = $derived(offers.map(({ key }) => key).join());
  let [before, leftAt] = ['', -Infinity];
  const isChanged = $derived.by(() => {
    if (before !== '') leftAt = performance.now();
    before = layout;
    return performance.now() - leftAt < REST_MS;
  });
</script>

{#key layout}
  <div class={{ changed: isChanged, tight: offers.length > 2 }}>
    <Row {label} {step} bare>
      {#each offers as { key, ...stamp }, i (key)}
        <Stamp {...stamp} move={key} aria-keyshortcuts={hasKeys ? `${i + firstKey}` : undefined} />
      {/each}
    </Row>
  </div>
{/key}

<style>
  .changed {
    animation: change 0.7s step-end;
  }
  @keyframes change {
    from {
      opacity: 0.55;
      pointer-events: none;
    }
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .tight :global(.stamp b) {
      font-size: var(--text-2);
    }
  }
</style>
