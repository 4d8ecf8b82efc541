<script lang="ts">
  /** Tells the reader of their own wrong moves. It comes before anything about the other players. */
  let { words = '' }: { words: string | undefined } = $props();
</script>

{#if words !== ''}<p class="breaks">{words}</p>{/if}

<style>
  p {
    padding: var(--s-1) var(--s-2);
    border-left: 4px solid var(--violation);
    background: var(--violation-soft);
    line-height: 1.25;
  }
</style>
