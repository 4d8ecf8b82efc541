<script lang="ts">
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import PersonName from '../PersonName.svelte';
  import RemoveButton from '../RemoveButton.svelte';
  import { redSeatWords } from '../../model/red-seat.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';

  let { model, view }: RoomProps = $props();

  const cast = useCast();

  const uid = $props.id();

  const { red } = $derived(view);
  const yours = $derived(red?.member === view.you.member);
</script>

<div class="red">
  <div>
    <p class="line-1-2">
      <b class="title">{m.lobby_red()}</b>
      {#if red === null}
        <span class="invite" aria-hidden="true">{m.lobby_sit()}</span>
      {:else}
        <b class="one-line" data-cuts><PersonName name={red.name} /></b>
        {#if yours}<b class="chip">{m.lobby_you()}</b>{/if}
        {#if !red.here}<span class="chip soft-away">{m.lobby_away()}</span>{/if}
      {/if}
    </p>
    <p class="goal small" id={uid}>
      {redSeatWords(view) ?? cast.redGoal()}{sentenceGap()}{#if view.campaign !== null}
        {m.lobby_red_rotates()}
      {/if}
    </p>
  </div>
  {#if red === null}
    <button
      class="bare-button cover-button"
      aria-label={m.lobby_sit_on({ who: m.lobby_red_seat() })}
      aria-describedby={uid}
      onclick={() => void model.arrange({ type: 'command' })}
    ></button>
  {:else if view.class === null && view.you.host && !yours}
    <RemoveButton {model} member={red.member} name={red.name} />
  {/if}
</div>

<style>
  .red {
    --focus: var(--on-valley);
    position: relative;
    display: flex;
    align-items: center;
    min-width: 0;
    color: var(--on-valley);
    text-shadow: 0 0 4px var(--valley-deep);
  }
  div {
    min-width: 0;
  }
  .line-1-2 {
    flex-wrap: nowrap;
    font: var(--text-3) / 1.3 var(--font-display);
    white-space: nowrap;
  }
  .title {
    color: var(--red-on-valley);
  }
  .invite {
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  .chip {
    color: var(--ink);
    font-family: var(--font-body);
    text-shadow: none;
  }
  .goal {
    color: var(--on-valley-2);
    line-height: 1.25;
  }
  /* The seat's button covers the red camp too. */
  .cover-button {
    --shade: rgb(255 255 255 / 0.08);
    inset: -0.25rem 0 -0.25rem -4.5rem;
    width: calc(100% + 4.5rem);
  }
  .red :global(.plain) {
    flex: none;
    background: none;
    color: var(--on-valley-2);
  }
</style>
