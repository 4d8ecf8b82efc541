<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import Term from '../parts/Term.svelte';

  /** The player's notebook. `prompt` replaces its title with what to do. */
  let { prompt, children }: { prompt?: string | undefined; children: Snippet } = $props();
</script>

<section class="notebook" aria-label={m.general_notebook()}>
  <div class="eyebrow">
    <h2>{prompt ?? m.general_notebook()}</h2>
    <Term of="storage" below={prompt !== undefined} />
  </div>
  {@render children()}
</section>

<style>
  .notebook {
    padding: 0.35rem 0.6rem 0.2rem 0.7rem;
    border-left: 4px double var(--ruling);
    border-radius: var(--r-paper);
    background: var(--notebook);
    box-shadow: var(--lift-1);
  }
  .eyebrow {
    padding-bottom: 0.2rem;
  }
  h2 {
    display: inline;
    font: inherit;
  }
</style>
