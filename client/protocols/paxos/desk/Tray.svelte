<script lang="ts">
  import type { Prediction } from '#shared/engine/room/events.ts';
  import type { RoomModel } from '#client/game/model/room-model.svelte.ts';
  import { m } from '#messages';
  import { formatGameTime } from '#client/ui/words/events.ts';

  /** A general's empty tray. In a game with friends, it lets them make one secret guess. The next letter simply covers it. */
  interface Props {
    room: Pick<RoomModel, 'view' | 'arrange'> | null;
    /** The time that a guess would be about. Null while there is none. */
    value: string | null;
    /** The guess that this page has sent. The room doesn't echo it, and each letter recreates the tray. */
    sent: Prediction | null;
    /** How long no letter has come, once that is worth saying. */
    quietSeconds: number | null;
    /** How long a raid has yet to last, if the general can know that. */
    raidSeconds: number | null;
  }
  let { room, value, quietSeconds, raidSeconds, sent = $bindable() }: Props = $props();

  const uid = $props.id();

  const predictions = $derived(room?.view?.you.role === 'player' ? room.view.predictions : null);
  const own = $derived(predictions?.find(({ seat }) => seat === room?.view?.you.seat) ?? sent);

  function guess(prediction: Prediction): void {
    sent = prediction;
    void room?.arrange({ type: 'predict', ...prediction });
  }
</script>

<div class="tray">
  {#if own !== null}
    <p class="small muted">{m.guess_yours()}</p>
    <p class="bold" role="status">{(own.stands ? m.guess_stands : m.guess_falls)(own)}</p>
  {:else if predictions !== null && value !== null}
    <p id={uid}><span class="small muted">{m.guess_secret()}</span> <b>{m.guess_question({ value })}</b></p>
    <div class="equal-columns" role="group" aria-labelledby={uid}>
      {#each [true, false] as stands (stands)}
        <button class="button" onclick={() => guess({ value, stands })}>
          {stands ? m.guess_yes() : m.guess_no()}
        </button>
      {/each}
    </div>
  {/if}
  {#if raidSeconds !== null}
    <p class="small muted" role="timer">{m.desk_back_in({ seconds: raidSeconds })}</p>
  {:else if quietSeconds !== null && (own !== null || predictions === null || value === null)}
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
  p,
  p > * {
    display: block;
    line-height: 1.15;
  }
  .equal-columns {
    gap: var(--s-1);
  }
  button {
    padding-inline: 0;
  }
</style>
