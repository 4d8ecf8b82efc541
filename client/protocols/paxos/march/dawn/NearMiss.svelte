<script lang="ts">
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import type { NearMissWords } from './near-miss-words.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /** Each step shows its generals in fixed columns, so that the reader can see where two majorities meet. */
  let { summary }: { summary: NearMissWords } = $props();
</script>

<section class="stack-2">
  <h3 class="heading-4">{summary.title}</h3>
  <p class="small breaks"><b>{summary.mistake}</b>{sentenceGap()}{m.march_near_suppose()}</p>
  <ol class="small">
    {#each summary.steps as { words, generals, chosen }, i (i)}
      <li class="row-2 ruled">
        <span class="generals">
          {#each summary.generals as seat (seat)}
            <span class={{ absent: !generals.includes(seat) }}>
              <Badge {seat} size="1.375rem" />
            </span>
          {/each}
        </span>
        <p class="breaks">
          {words}
          {#if chosen}<b class="choice">{m.diagram_chosen({ value: chosen })}</b>{/if}
        </p>
      </li>
    {/each}
  </ol>
  <p class="fault-text"><b>{summary.ending}</b></p>
</section>

<style>
  section {
    padding: var(--s-3);
    border: 2px dashed var(--line);
    border-radius: var(--r-control);
    line-height: 1.3;
  }
  .generals,
  .generals > span {
    display: flex;
  }
  .absent {
    opacity: 0.15;
  }
  .choice {
    padding: 0 var(--s-1);
    border-radius: var(--r-paper);
    background: var(--chosen-soft);
    white-space: nowrap;
  }
</style>
