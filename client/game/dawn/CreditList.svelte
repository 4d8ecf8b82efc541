<script lang="ts">
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { PlayerCredit } from '../../replay/viewer/summary.ts';

  let { credits }: { credits: readonly PlayerCredit[] } = $props();

  const cast = useCast();
</script>

{#if credits.length > 0}
  <ul class="credits stack-1" aria-label={m.dawn_credits()}>
    {#each credits as { seat, who, words, isOwn }, i (i)}
      <li class="row-2">
        <Badge {seat} size="1.75rem" />
        <p class="breaks small">
          {#if isOwn}
            <b>{m.dawn_credit_own({ words })}</b>
          {:else}
            <b>{cast.sentence(who)}</b> {m.dawn_sentence({ words })}
          {/if}
        </p>
      </li>
    {/each}
  </ul>
{/if}

<style>
  p {
    line-height: 1.2;
  }
</style>
