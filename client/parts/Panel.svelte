<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { TermId } from '../words/terms.ts';
  import Term from './Term.svelte';

  /** A card that lists something under a heading. */
  let { heading, term, children }: { heading: string; term?: TermId; children: Snippet } = $props();

  const uid = $props.id();
</script>

<section class="card" aria-labelledby="{uid}-heading">
  <div>
    <h2 class="heading-4" id="{uid}-heading">{heading}</h2>
    {#if term !== undefined}<Term of={term} />{/if}
  </div>
  {@render children()}
</section>

<style>
  section {
    min-width: 0;
    padding: var(--s-3) var(--s-4) var(--s-2);
  }
  h2 {
    display: inline;
  }
  div {
    padding-bottom: var(--s-2);
  }
</style>
