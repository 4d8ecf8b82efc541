<script lang="ts">
  import { terms } from '../../platform/i18n/terms.svelte.ts';

  /** The textbook's word, to follow the story's in a label: "General 2 · acceptor". */
  interface Props {
    of: string;
    below?: boolean;
  }
  let { of, below = false }: Props = $props();
</script>

{#if !terms.textbook}<span class={['term', { below }]}>{below ? ' ' : ' ·\u00a0'}{of}</span>{/if}

<style>
  .term {
    font: 400 min(1em, var(--text-1)) / 1.2 var(--font-body);
    letter-spacing: 0;
    text-transform: none;
    word-break: keep-all;
  }
  .below {
    display: block;
  }
</style>
