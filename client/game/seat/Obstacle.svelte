<script lang="ts" generics="View extends PlayerView, Command extends Move">
  import type { Move } from '../../../shared/engine/game/commands.ts';
  import type { PlayerView } from '../../../shared/engine/game/view.ts';
  import Note from '../../ui/board/Note.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { keepFocusNear } from '../../platform/browser/keep-focus.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import Hint from './Hint.svelte';
  import type { Submission } from './submission.svelte.ts';

  /** Says why the last tap sent nothing. */
  let { submission }: { submission: Submission<View, Command> } = $props();

  const { obstacle } = $derived(submission);

  function dismiss({ currentTarget }: { currentTarget: HTMLElement }): void {
    keepFocusNear(currentTarget);
    submission.dismiss();
  }
</script>

{#key obstacle}
  {#if obstacle?.kind === 'objection'}
    <div class="stack-1" role="alert">
      {#each obstacle.hints.slice(0, 1) as hint (hint.rule)}
        <Hint {hint} blocks={obstacle.blocks}>
          {#if !obstacle.blocks}
            <button class="button" type="button" onclick={() => submission.insist()}>{m.letter_anyway()}</button>
          {/if}
          <button class="button square" type="button" aria-label={m.room_refusal_close()} onclick={dismiss}>
            <Icon name="close" />
          </button>
        </Hint>
      {/each}
    </div>
  {:else if obstacle?.kind === 'refusal'}
    <Note tone="warning"><p role="alert">{refusalWords(obstacle.refused)}</p></Note>
  {:else if obstacle !== null}
    <Note><p class="bold" role="alert">{obstacle.words()}</p></Note>
  {/if}
{/key}
