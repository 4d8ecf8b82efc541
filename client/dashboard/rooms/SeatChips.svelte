<script lang="ts">
  import type { RoomView, SeatView } from '../../../shared/wire/room-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { castOf } from '../../protocols.ts';

  /** Who sits where, army by army. */
  let { view }: { view: RoomView } = $props();

  const cast = $derived(castOf(view));
  const byArmy = $derived(view.seats.toSorted((a, b) => cast.army(a.seat) - cast.army(b.seat)));
  /** Then each row is one army. */
  const isPaired = $derived(view.seats.length === 2 * view.armies);

  function words({ seat, member, name: known, bot, program, here }: SeatView): string {
    const who = cast.label(seat);
    const name = known ?? m.room_nameless();
    if (member === null)
      return bot || view.phase !== 'playing' ? m.board_seat_bot({ who }) : m.board_seat_empty({ who });
    if (bot) return m.board_seat_bot_for({ who, name });
    if (program && here) return m.board_seat_program({ who, name });
    return here ? m.board_seat_person({ who, name }) : m.board_seat_away({ who, name });
  }
</script>

{#if isPaired}<div class="heads small muted" aria-hidden="true">
    <span>{m.lobby_officer()}</span><span>{m.lobby_general()}</span>
  </div>
{/if}
<ul>
  {#each byArmy as one (one.seat)}
    <li
      class="small"
      class:bot={one.bot}
      class:gone={one.member !== null && !one.bot && !one.here}
      class:empty={one.member === null && !one.bot}
      title={words(one)}
    >
      <b class="a{cast.army(one.seat)}" aria-hidden="true">{isPaired ? cast.army(one.seat) : cast.sign(one.seat)}</b>
      <span class="name" aria-hidden="true">
        {#if one.bot}<Icon name="bot" />{:else if one.member !== null && !one.here}<Icon
            name="away"
          />{:else if one.program}<Icon name="program" />{/if}
        {#if one.member !== null}<bdi>{one.name ?? m.room_nameless()}</bdi>{/if}
      </span>
      <span class="hidden">{words(one)}</span>
    </li>
  {/each}
</ul>

<style>
  .heads,
  ul {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.2rem;
  }
  li {
    position: relative;
    display: flex;
    align-items: center;
    gap: 0.3rem;
    min-width: 0;
    padding: 0 0.4rem;
    border-radius: 3px;
    background: var(--sunk);
    line-height: 1.5rem;
  }
  .name {
    display: flex;
    align-items: center;
    gap: 0.2rem;
    min-width: 0;
  }
  /* On the wall, viewers cannot reveal the rest of a truncated name. */
  bdi {
    min-width: 0;
    padding: 0.15rem 0;
    line-height: 1.2rem;
    overflow-wrap: anywhere;
  }
  li :global(.icon) {
    width: 0.95rem;
    height: 0.95rem;
  }
  .bot,
  .empty {
    background: none;
    box-shadow: inset 0 0 0 1px var(--edge);
    color: var(--ink-3);
  }
  .empty {
    box-shadow: none;
    outline: 1px dashed var(--line);
    outline-offset: -1px;
  }
  .gone {
    background: var(--away-soft);
    color: var(--away);
  }
  @media (forced-colors: active) {
    .bot {
      outline: 1px dotted;
    }
    .gone {
      outline: 3px double;
    }
  }
</style>
