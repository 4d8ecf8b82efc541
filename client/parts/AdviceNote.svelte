<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from './Icon.svelte';

  /** Shows the correct action for this moment. */
  let { heading, children }: { heading: string; children: Snippet } = $props();

  const uid = $props.id();
</script>

<section aria-labelledby="{uid}-heading">
  <Icon name="check" />
  <h3 class="heading-3" id="{uid}-heading">{heading}</h3>
  <div>{@render children()}</div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--s-3);
    padding: 0.6rem 0.9rem;
    border-left: 4px solid var(--army-3);
    border-radius: 0 var(--r-paper) var(--r-paper) 0;
    background: var(--army-3-soft);
  }
  section > :global(.icon) {
    grid-row: span 2;
    color: var(--army-3);
  }
  div {
    grid-column: 2;
  }
</style>
