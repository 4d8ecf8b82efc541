<script lang="ts">
  import { m } from '#messages';
  import { logUnit } from './log-unit.ts';

  /** Numbers the logs' columns. If more steps lie beyond either end, the number at that end is a paging button. */
  interface Props {
    steps: readonly number[];
    last: number;
    /** The width of a step in ems. */
    room: number;
    onturn: (first: number) => void;
  }
  let { steps, last, room, onturn }: Props = $props();
  const unit = logUnit();

  const WORDY = 3.6;
</script>

{#each steps as step, index (index)}
  {#if steps.length < last && index === 0}
    <button class="bare-button" aria-disabled={step === 1} onclick={() => onturn(step - steps.length + 1)}>
      <span class="hidden">{m.raft_board_earlier()}</span>{step > 1 ? '‹' : ''}{step}
    </button>
  {:else if steps.length < last && index === steps.length - 1}
    <button class="bare-button" aria-disabled={step === last} onclick={() => onturn(step)}>
      <span class="hidden">{m.raft_board_later()}</span>{step}{step < last ? '›' : ''}
    </button>
  {:else}
    <small aria-hidden="true">{room < WORDY ? step : m.raft_board_step({ unit, step })}</small>
  {/if}
{/each}

<style>
  small,
  button {
    flex: 1 1 0;
    min-width: 0;
    color: var(--ink-2);
    font-size: 0.85em;
    text-align: center;
    white-space: nowrap;
  }
  button {
    min-height: 1.5rem;
    padding: 0;
  }
  [aria-disabled='false'] {
    border-radius: var(--r-control);
    background: var(--action);
    color: var(--on-action);
  }
</style>
