<script lang="ts" generics="View extends PlayerView, Command extends Move">
  import { onDestroy, tick } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import { refusalWords } from '../words/refusals.ts';
  import Hint from './Hint.svelte';
  import SealButton from './SealButton.svelte';
  import type { Submission } from './submission.svelte.ts';
  import type { Move } from '../../shared/game/commands.ts';
  import type { PlayerView } from '../../shared/game/view.ts';

  interface Props {
    submission: Submission<View, Command>;
    army: number;
    connected: boolean;
    paused: boolean;
    /** Returns the player to the form. */
    onchange: () => void;
    /** Called when a command that was sent despite a warning is in the log. */
    onsent: (command: Command) => void;
  }
  let { submission, army, connected, paused, onchange, onsent }: Props = $props();

  let change = $state<HTMLButtonElement | null>(null);
  let says = $state<HTMLElement | null>(null);

  // The pressed button is gone, so the focus moves to the "change" button. The whole warning scrolls into view.
  $effect(() => {
    if (submission.objection === null && !submission.refused) return;
    void tick().then(() => {
      change?.focus({ preventScroll: true });
      says?.scrollIntoView({ block: 'nearest' });
    });
  });

  // Leaving the form clears the warning. Sealing the form later shows the warning again.
  onDestroy(() => {
    if (!submission.pending) submission.dismiss();
  });

  async function goOn(): Promise<void> {
    const { objection } = submission;
    // The form may be unmounted after the await.
    const tell = onsent;
    if ((await submission.sealAnyway()) && objection !== null) tell(objection.command);
  }
</script>

{#if submission.objection}
  {@const { hints, blocks } = submission.objection}
  <div class="says stack-2" bind:this={says}>
    <div class="stack-2" role="alert">
      {#each hints as hint (hint.rule)}<Hint {hint} {blocks} />{/each}
    </div>
    {#if !submission.pending}
      <button
        class="button primary main-button"
        type="button"
        bind:this={change}
        onclick={() => {
          submission.dismiss();
          onchange();
        }}
      >
        {m.letter_change()}
      </button>
    {/if}
    {#if !blocks}
      <SealButton
        {army}
        label={m.letter_anyway()}
        pending={submission.pending}
        {connected}
        {paused}
        plain
        onclick={() => void goOn()}
      />
    {/if}
  </div>
{:else if submission.refused}
  <p class="refused" role="alert" bind:this={says}>{refusalWords(submission.refused)}</p>
{/if}

<style>
  .refused {
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--violation);
    background: var(--violation-soft);
  }
</style>
