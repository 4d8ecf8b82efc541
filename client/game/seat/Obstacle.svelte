<script lang="ts" generics="View extends PlayerView, Command extends Move">
  import type { Move } from '#shared/engine/game/commands.ts';
  import type { PlayerView } from '#shared/engine/game/view.ts';
  import { hintWords } from '../../ui/words/explanations.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { MoveSubmitter } from './submission.svelte.ts';

  let { submission }: { submission: MoveSubmitter<View, Command> } = $props();

  const { obstacle, objection, warning } = $derived(submission);
</script>

{#key obstacle}
  {#if warning !== undefined}
    <p class={{ fault: warning.isMistake }} role="alert">
      {#if objection?.part}<b>{objection.part}</b> ·{/if}
      {hintWords(warning)}
    </p>
  {:else if obstacle?.kind === 'refusal'}
    <p class="fault" role="alert">{refusalWords(obstacle.refused)}</p>
  {:else if obstacle?.kind === 'reminder'}
    <p role="alert">{obstacle.words()}</p>
  {/if}
{/key}

<style>
  p {
    flex: 1;
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--action);
    background: var(--sunk);
    color: var(--ink);
    font-size: var(--text-3);
    line-height: 1.25;
  }
  .fault {
    border-color: var(--violation);
    background: var(--violation-soft);
  }
</style>
