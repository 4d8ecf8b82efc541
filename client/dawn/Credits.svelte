<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Badge from '../parts/Badge.svelte';
  import { castHere } from '../parts/cast.ts';
  import type { Story } from '../replay/story.ts';

  /** Whose letters mattered, and how. */
  let { credits }: { credits: Story['credits'] } = $props();

  const cast = castHere();
</script>

<ul class="stack-1" aria-label={m.dawn_credits()}>
  {#each credits as { seat, words, isOwn } (seat)}
    <li class="row-2">
      <Badge {seat} />
      <p class="breaks small">
        {#if isOwn}<b>{m.dawn_credit_own({ words })}</b>
        {:else}<b>{cast.sentence(cast.label(seat))}</b> {m.dawn_sentence({ words })}{/if}
      </p>
    </li>
  {/each}
</ul>

<style>
  li :global(.badge) {
    width: 1.75rem;
    height: 1.75rem;
  }
  p {
    line-height: 1.2;
  }
</style>
