<script lang="ts">
  import Stamp from '../../ui/board/Stamp.svelte';
  import type { Offer } from './offer.ts';
  import Row from './Row.svelte';

  /** A row of stamps. If its moves change, all of its stamps are replaced, so that none slides into another's place. */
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

  const layout = $derived(offers.map(({ key }) => key).join());
</script>

{#key layout}
  <div class={{ tight: offers.length > 2 }}>
    <Row {label} {step} bare>
      {#each offers as { key, ...stamp }, i (key)}
        <Stamp {...stamp} move={key} aria-keyshortcuts={hasKeys ? `${i + firstKey}` : undefined} />
      {/each}
    </Row>
  </div>
{/key}

<style>
  div :global(button.stamp[disabled]) {
    border-style: dashed;
    background: none;
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .tight :global(.stamp b) {
      font-size: var(--text-2);
    }
  }
</style>
