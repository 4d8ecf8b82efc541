<script lang="ts">
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import type { RoomView } from '../../../shared/wire/room-view.ts';
  import { playedProtocols } from '../model/class-protocols.ts';
  import Badge from '../../ui/parts/Badge.svelte';
  import { provideCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { shownName } from './people-words.ts';
  import { seatWords } from './seat-options.ts';

  /** Who sits where, army by army. */
  let { view }: { view: RoomView } = $props();

  provideCast(() => view);
  const protocols = playedProtocols();
  const cast = $derived(protocolIn(protocols, view).cast);
  const byArmy = $derived(view.seats.toSorted((a, b) => cast.army(a.seat) - cast.army(b.seat)));
</script>

<ul>
  {#each byArmy as one (one.seat)}
    {@const name = shownName(one)}
    {@const isAway = one.member !== null && !one.bot && !one.here}
    <li class="small" class:quiet={one.bot} class:soft-away={isAway}>
      <span class="seat" aria-hidden="true">
        <Badge seat={one.seat} />
        {#if one.bot}<Icon name="bot" />{:else if isAway}<Icon name="away" />{:else if one.program}<Icon
            name="program"
          />{/if}
        {#if one.member !== null}<bdi class="breaks">{name}</bdi>{/if}
      </span>
      <span class="hidden">
        {seatWords(cast, { ...one, name }, view.phase === 'playing')}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.1rem var(--s-2);
  }
  li {
    position: relative;
  }
  .seat {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    line-height: 1.3;
  }
  li :global(.badge) {
    width: 1.35rem;
    height: 1.35rem;
  }
  bdi {
    min-width: 0;
  }
  li :global(.icon) {
    width: 0.95rem;
    height: 0.95rem;
  }
</style>
