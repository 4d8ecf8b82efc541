<script lang="ts">
  import { isHeldBack } from '#shared/class/meetings/agenda/agenda.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  /** When a room's next battle or night starts, with the button that holds the room at its verdict. */
  let { model, view, card }: DashboardProps & { card: RoomCardModel } = $props();

  const isHeld = $derived(isHeldBack(view.agenda, card.code));
  const isOver = $derived(card.summary?.phase === 'over');
  const action = $derived(isHeld ? m.board_room_resume() : isOver ? m.board_room_pause() : m.board_room_pause_after());

  function toggle({ detail }: MouseEvent): void {
    if (detail < 2) void model.teach({ type: 'hold-nights', room: card.code, on: !isHeld });
  }
</script>

<span class="next row-2">
  {#if isHeld}
    <b>{isOver ? m.board_room_held() : m.board_room_will_hold()}</b>
  {:else if card.nextIn !== null}
    <span role="timer">{m.board_next_in({ seconds: card.nextIn })}</span>
  {/if}
  <button
    class="bare-button text-button bold"
    aria-label={m.assign_about({ what: action, title: m.board_room({ number: card.number }) })}
    onclick={toggle}
  >
    <Icon name={isHeld ? 'play' : 'pause'} />{action}
  </button>
</span>

<style>
  .next {
    z-index: 2;
    align-self: stretch;
    color: var(--ink);
    white-space: nowrap;
  }
  button {
    display: flex;
    align-items: center;
    align-self: stretch;
    gap: 2px;
  }
  button :global(.icon) {
    width: 1em;
    height: 1em;
  }
</style>
