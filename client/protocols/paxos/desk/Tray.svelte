<script lang="ts">
  import type { Prediction } from '#shared/engine/room/events.ts';
  import { m } from '#messages';
  import { formatGameTime } from '#client/ui/words/events.ts';

  /** A general's empty tray, which the next letter covers. */
  interface Props {
    guess: Prediction | null;
    /** How long no letter has come, once that is worth saying. */
    quietSeconds: number | null;
    /** How long a raid has yet to last, if the general can know that. */
    raidSeconds: number | null;
  }
  let { guess, quietSeconds, raidSeconds }: Props = $props();
</script>

<div class="tray">
  {#if guess !== null}
    <p class="small muted">{m.guess_yours()}</p>
    <p class="bold" role="status">{(guess.stands ? m.guess_stands : m.guess_falls)(guess)}</p>
  {/if}
  {#if raidSeconds !== null}
    <p class="small muted" role="timer">{m.desk_back_in({ seconds: raidSeconds })}</p>
  {:else if quietSeconds !== null}
    <p class="small muted" role="timer">{m.desk_quiet_for({ time: formatGameTime(quietSeconds * 1000) })}</p>
  {/if}
</div>

<style>
  .tray {
    display: grid;
    align-content: center;
    gap: 2px;
    padding: 2px var(--s-1);
    border: 1px dashed var(--line);
    border-radius: var(--r-paper);
    text-align: center;
  }
  p {
    line-height: 1.15;
  }
</style>
