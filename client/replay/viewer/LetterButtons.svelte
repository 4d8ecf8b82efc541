<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { Analysis } from './analysis.svelte.ts';

  /** What can become of a letter. `except`: what did become of it. */
  let { analysis, letter, except }: { analysis: Analysis; letter: string; except?: string | undefined } = $props();

  const FATES = [
    ['deliver', m.line_deliver],
    ['capture', m.line_lose],
    ['copy', m.line_copy],
  ] as const;
</script>

{#each FATES.filter(([type]) => type !== except) as [type, words] (type)}
  <button
    class="button"
    title={type === 'copy' ? m.line_copy_means() : undefined}
    onclick={() => void analysis.play({ type, letter })}
  >
    {words()}
  </button>
{/each}

<style>
  button {
    min-width: var(--touch);
    padding: 0 var(--s-2);
    font-size: var(--text-1);
  }
</style>
