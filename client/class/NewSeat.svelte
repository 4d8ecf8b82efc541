<script lang="ts">
  import { armyOf, isProposer, type Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import Icon from '../parts/Icon.svelte';
  import { seatLabel } from '../words/judge.ts';
  import { missionBriefing, missionTitle } from '../words/missions.ts';

  /**
   * Announces the student's new seat until they act in it. From the second game on, every student has a different seat.
   */
  interface Props {
    seat: Seat;
    /** True if the game is running and another player has already acted in this seat. */
    taken: boolean;
    /** The number of the mission that begins. */
    mission?: number;
    onclose: () => void;
  }
  let { seat, taken, mission, onclose }: Props = $props();
</script>

<div>
  <p class="line-2">
    <Emblem army={armyOf(seat)} />
    <b>{m.class_now_player({ who: seatLabel(seat) })}</b>
    <span>{isProposer(seat) ? m.class_now_officer() : m.class_now_general()}</span>
    {#if mission !== undefined}<span><strong>{missionTitle(mission)}</strong> {missionBriefing(mission)}</span>{/if}
    {#if taken}<span>{m.class_now_taken()}</span>{/if}
  </p>
  <button class="bare-button" aria-label={m.room_refusal_close()} onclick={onclose}><Icon name="close" /></button>
</div>

<style>
  div {
    display: flex;
    align-items: start;
    justify-content: space-between;
    padding: var(--s-1) var(--s-1) var(--s-1) var(--s-4);
    background: var(--lantern);
    color: #241d14;
  }
  p {
    padding: var(--s-1) 0;
  }
  button {
    display: grid;
    flex: none;
    place-items: center;
    width: var(--touch);
    height: var(--touch);
  }
  p :global(.emblem) {
    width: 2rem;
    height: 2rem;
  }
  strong {
    display: block;
  }
  b {
    font: 700 var(--text-5) / 1.2 var(--font-display);
  }
</style>
