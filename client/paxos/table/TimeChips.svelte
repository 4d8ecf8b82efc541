<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';

  /** Buttons that fill in a time already mentioned. The player types any other time. */
  interface Props {
    times: readonly string[];
    time: string;
    disabled: boolean;
    onchoose: (time: string) => void;
    /** Called when the player wants to type another time. */
    onother: () => void;
  }
  let { times, time, disabled, onchoose, onother }: Props = $props();
</script>

{#if times.length > 0}
  <div class="chips" role="group" aria-label={m.compose_times()}>
    {#each times as one (one)}
      <button class="button" type="button" aria-pressed={one === time} {disabled} onclick={() => onchoose(one)}>
        {one}
      </button>
    {/each}
    <button class="button other" type="button" {disabled} onclick={onother}>{m.compose_other_time()}</button>
  </div>
{/if}

<style>
  .chips {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(5.5rem, 1fr));
    gap: 0.5rem;
  }
  button {
    min-height: 3.25rem;
    font: 700 var(--text-5) / 1 var(--font-display);
  }
  .other {
    font: 600 var(--text-3) / 1 var(--font-body);
  }
  [aria-pressed='true'] {
    outline: 2px solid var(--action);
    outline-offset: -2px;
    border-color: var(--action);
  }
</style>
