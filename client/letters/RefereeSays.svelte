<script lang="ts">
  import { onDestroy, tick } from 'svelte';
  import type { PlayerCommand } from '../../shared/game/commands.ts';
  import { m } from '../i18n/generated/messages.js';
  import { refusalWords } from '../words/refusals.ts';
  import Hint from './Hint.svelte';
  import SealButton from './SealButton.svelte';
  import type { Submission } from './submission.svelte.ts';

  interface Props {
    submission: Submission;
    army: number;
    connected: boolean;
    paused: boolean;
    /** Back to what is written. */
    onchange: () => void;
    /** What was warned of is in the log. */
    onsent: (command: PlayerCommand) => void;
  }
  let { submission, army, connected, paused, onchange, onsent }: Props = $props();

  let change = $state<HTMLButtonElement | null>(null);

  // The button that was pressed is gone: the keyboard goes on where the choice is.
  $effect(() => {
    if (submission.objection !== null) void tick().then(() => change?.focus());
  });

  // Said once: whoever comes back to the sheet is warned anew when it is sealed.
  onDestroy(() => {
    if (!submission.pending) submission.dismiss();
  });

  async function goOn(): Promise<void> {
    const { objection } = submission;
    // The sheet may be gone by then.
    const tell = onsent;
    if ((await submission.sealAnyway()) && objection !== null) tell(objection.command);
  }
</script>

{#if submission.objection}
  {@const { hints, blocks } = submission.objection}
  <div class="says stack-2">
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
  <p class="refused" role="alert">{refusalWords(submission.refused)}</p>
{/if}

<style>
  .refused {
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--violation);
    background: var(--violation-soft);
  }
</style>
