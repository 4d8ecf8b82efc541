<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import type { Named } from '../../../shared/game/protocol-id.ts';
  import { classPart } from '../../class/load-parts.ts';

  /** Maps the story's words to the textbook's. */
  let { of }: { of: Named } = $props();

  const terms = $derived(classPart(of, 'dashboard')?.lecture.terms);
</script>

<table>
  <thead><tr><th scope="col">{m.glossary_army()}</th><th scope="col">{terms?.heading()}</th></tr></thead>
  <tbody>
    {#each terms?.rows ?? [] as [story, textbook] (story)}<tr><td>{story()}</td><td><b>{textbook()}</b></td></tr>{/each}
  </tbody>
</table>

<style>
  table {
    border-collapse: collapse;
    font-size: min(3.5vh, 1.7vw);
    line-height: 1.25;
  }
  th {
    color: var(--ink-2);
    font: var(--slanted) 400 1em / 1.25 var(--font-display);
    text-align: start;
  }
  th,
  td {
    padding: 1.2vh 0.6em;
    border-bottom: 1px solid var(--edge);
  }
</style>
