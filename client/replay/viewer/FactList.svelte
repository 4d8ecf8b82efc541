<script lang="ts">
  import EventLink from '../../ui/parts/EventLink.svelte';
  import SeatName from '../../ui/parts/SeatName.svelte';
  import type { VerdictFact } from './summary.ts';

  let { facts }: { facts: readonly VerdictFact[] } = $props();
</script>

{#if facts.length > 0}
  <dl>
    {#each facts as { label, lines } (label)}
      <dt class="muted">{label}</dt>
      <dd class="stack-1">
        {#each lines as { who, chosen, words, seq }, i (i)}
          <p>
            {#if chosen !== undefined}
              <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg><b>{chosen}</b>
            {/if}
            {#if who !== undefined}<SeatName {who} />{/if}
            {#if seq === undefined}<span>{words}</span>{:else}<EventLink {seq} {words} />{/if}
          </p>
        {/each}
      </dd>
    {/each}
  </dl>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-2) var(--s-4);
    align-content: start;
  }
  dt {
    font: var(--text-2) / 1.6 var(--font-body);
  }
  dd {
    line-height: 1.6;
    overflow-wrap: anywhere;
  }
  /* Gaps instead of commas: each language has its own punctuation. */
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6rem;
  }
  .icon {
    width: 1.05rem;
    height: 1.05rem;
    margin-top: 0.2rem;
  }
  @media (max-width: 36rem) {
    dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    dd {
      margin-bottom: var(--s-3);
    }
  }
</style>
