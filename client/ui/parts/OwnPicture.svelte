<script lang="ts">
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';

  /** An instructor's picture. Its height follows the text's size, so it shrinks with a slide that has to fit. */
  let { id, description }: { id: string; description: string } = $props();

  let failed = $state<string | null>(null);
</script>

<svelte:window ononline={() => (failed = null)} />

{#if failed === id}
  <em class="muted">{m.picture_missing({ description })}</em>
{:else}
  <img src={withBase(`/pictures/${id}`)} alt={description} onerror={() => (failed = id)} />
{/if}

<style>
  img {
    display: block;
    max-width: 100%;
    max-height: var(--picture-height, 15em);
    margin: 0.2em auto;
    /* Diagrams are drawn for white paper. */
    background: white;
  }
</style>
