<script lang="ts">
  import { useGoToEvent } from './event-target.ts';

  let { seq, words }: { seq: number; words: string } = $props();

  const goTo = useGoToEvent();
</script>

{#if goTo === null}
  <span>{words}</span>
{:else}
  <button class="bare-button" type="button" onclick={() => goTo(seq)}>
    {words}
  </button>
{/if}

<style>
  button {
    padding: 0;
    color: var(--action);
    font: inherit;
    text-align: left;
    text-decoration: underline;
    text-underline-offset: 0.15em;
  }
</style>
