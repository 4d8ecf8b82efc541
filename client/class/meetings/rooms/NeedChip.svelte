<script lang="ts">
  import Icon from '#client/ui/parts/Icon.svelte';
  import { formatGameTime } from '#client/ui/words/events.ts';
  import type { HelpNeed, StudentTrouble } from './people.ts';
  import { NEED_WORDS } from './people-words.ts';

  /** Names the kind of help that a student needs. Where it is known, it says for how long. */
  let { need, trouble }: { need: HelpNeed; trouble?: StudentTrouble | null | undefined } = $props();

  // No duration is shown for a student whom a bot covers, because their time counts only from when the bot took over.
  const ms = $derived(trouble?.kind === 'covered' || need === 'hand' ? 0 : (trouble?.ms ?? 0));
</script>

<span class={['chip', need === 'mistaken' ? 'soft-bad' : need === 'hand' ? 'stuck' : need]}>
  {#if need === 'hand'}<Icon name="hand" />{/if}{NEED_WORDS[need]()}{ms > 0 ? ` ${formatGameTime(ms)}` : ''}
</span>

<style>
  .chip {
    min-height: var(--chip, 1.6rem);
    border: 1px solid transparent;
  }
  .stuck {
    background: var(--focus);
    color: var(--raised);
  }
  .idle {
    border-color: var(--focus);
    background: var(--raised);
    color: var(--focus);
  }
  .offline {
    border: 1px dashed var(--line);
    background: var(--raised);
    color: var(--ink);
  }
</style>
