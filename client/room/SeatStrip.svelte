<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Panel from '../parts/Panel.svelte';
  import Icon from '../parts/Icon.svelte';
  import SeatName from '../parts/SeatName.svelte';
  import PersonName from './PersonName.svelte';

  /** A plain list of the players. */
  let { view }: { view: RoomView } = $props();
</script>

<Panel heading={m.watch_who()}>
  <ul>
    {#each view.seats as { seat, member, name, bot, program, here } (seat)}
      <li class="spread">
        <SeatName who={seat} />
        <span class="sitter">
          {#if member !== null}
            <PersonName {name} />
            {#if program}<span class="chip"><Icon name="program" />{m.lobby_program()}</span>{/if}
            {#if bot}<span class="chip"><Icon name="bot" />{m.lobby_bot_keeps()}</span>
            {:else if !here}<span class="chip soft-away"><Icon name="away" />{m.lobby_away()}</span>{/if}
          {:else}<Icon name="bot" />{m.lobby_bot()}{/if}
        </span>
      </li>
    {/each}
  </ul>
</Panel>

<style>
  li {
    gap: 0 var(--s-3);
    min-height: 2.5rem;
    border-top: 1px solid var(--edge);
  }
  .sitter {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s-1) var(--s-2);
    min-width: 0;
  }
</style>
