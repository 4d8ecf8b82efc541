<script lang="ts">
  import { m } from '#messages';
  import type { ReplayLayout } from './layout.svelte.ts';
  import Questions from './Questions.svelte';
  import type { ReplayReading } from './reading.svelte.ts';

  /** The ways into a side line: the suggested questions, and the button that offers every other move. */
  interface Props {
    reading: ReplayReading;
    layout: ReplayLayout;
    /** Runs a question's action, and then moves the focus, since its button disappears. */
    run: (act: () => unknown) => void;
  }
  let { reading, layout, run }: Props = $props();

  const { position, analysis } = $derived(reading);
</script>

{#if !reading.isLed}<Questions {position} {analysis} {run} />{/if}
{#if reading.analyser !== undefined && !analysis.isEmptyBoard}
  <button class="button plain other" aria-expanded={reading.isAsking} onclick={() => layout.toggleOtherMoves()}>
    {m.line_other()}
  </button>
{/if}

<style>
  .other {
    flex: none;
    padding: 0 var(--s-2);
    font-size: var(--text-2);
  }
  @media screen and (min-width: 62rem) {
    .other {
      margin-left: auto;
    }
  }
</style>
