<script lang="ts" module>
  /** Camp widths below which, in turn, the term is hidden, the name shrinks, and it moves under the badge. */
  const WIDE = 240;
  export const NARROW_CAMP_WIDTH = 170;
  export const CROWDED_CAMP_WIDTH = 110;
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import Badge from '../parts/Badge.svelte';
  import { useCast } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import Term from '../parts/Term.svelte';
  import { useAbsence } from './absence.ts';

  /** The names along one edge of a board, which lays out their columns. */
  interface Props {
    seats: readonly Seat[];
    down: readonly Seat[];
    you: Seat | null;
    camp: Snippet<[Seat]> | undefined;
    compact: boolean;
    /** The width of the board. `room` is that of one camp, on the edge that has more camps. */
    width: number;
    room: number;
    /** The names head the columns of a table. */
    isHeading: boolean;
  }
  let { seats, down, you, camp, compact, width, room, isHeading }: Props = $props();

  const cast = useCast();
  const absenceOf = useAbsence();

  const many = $derived((isHeading ? room * 1.25 : width / seats.length) < CROWDED_CAMP_WIDTH);
</script>

<ul
  class={[
    'camps equal-columns',
    {
      many,
      compact,
      wide: room >= WIDE,
      narrow: compact || room < NARROW_CAMP_WIDTH,
      named: !isHeading && seats.some((seat) => cast.player(seat) !== null),
    },
  ]}
>
  {#each seats as seat (seat)}
    {const name = $derived(seat === you ? m.board_you() : cast.player(seat))}
    {const absence = $derived(name === null ? null : absenceOf(seat))}
    <li
      class={{ down: down.includes(seat) }}
      data-seat={seat}
      style:--sender="var(--army-{cast.army(seat)}, var(--ink-2))"
    >
      <p class="name" data-cuts>
        <Badge {seat} />
        <span class={{ hidden: (many || compact) && name === null }}>
          <b class={{ capital: name === null }}>
            {#if absence !== null}<Icon name={absence === 'bot' ? 'bot' : 'offline'} />{/if}{name ?? cast.label(seat)}
          </b>
          {#if absence !== null}
            <small class={['absence small', { hidden: many || isHeading }]}>
              {absence === 'bot' ? m.lobby_bot_keeps() : m.lobby_away()}
            </small>
          {:else if name !== null && !isHeading}
            <small class="muted small">{cast.seat(seat)}</small>
          {/if}
        </span>
        {#if name === null && !compact && room >= WIDE}<Term of={cast.term(seat)} />{/if}
        {#if down.includes(seat)}<span class="hidden">{m.raid_down()}</span>{/if}
      </p>
      {@render camp?.(seat)}
    </li>
  {/each}
</ul>

<style>
  li {
    position: relative;
  }
  .camps.compact > li {
    grid-auto-columns: minmax(0, 9rem);
    grid-auto-flow: column;
    grid-template-columns: auto;
    column-gap: 2px;
  }
  .name {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--s-1);
    line-height: 1.15;
  }
  /* A player's name takes two lines, so reserve two for a bot's name too, to keep them aligned. */
  .named .name {
    min-height: 2.5em;
  }
  .name > span {
    min-width: 0;
  }
  /* A name with its term may run past the cards, which have room beside them. */
  .wide .name {
    margin-inline: -1.5rem;
    white-space: nowrap;
  }
  .wide {
    overflow-x: clip;
  }
  .name :is(b, small) {
    display: block;
    overflow: hidden;
    line-height: 1.15;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .absence,
  b :global(.icon) {
    color: var(--away);
    font-weight: 700;
  }
  b :global(.icon) {
    display: inline-block;
    width: 1em;
    height: 1em;
    margin-right: 0.15em;
    vertical-align: top;
  }
  .down b {
    color: var(--violation);
    text-decoration: line-through;
  }
  /* A crowded camp may show nothing but its badge. */
  .down :global(.badge) {
    border-radius: 50%;
    outline: 2px dashed var(--violation);
    opacity: 0.6;
  }
  .narrow .name {
    font-size: var(--text-1);
  }
  .narrow .name > :global(.badge) {
    width: 1.5rem;
    height: 1.5rem;
  }
  .many .name {
    flex-direction: column;
    gap: 0;
  }
  .many .name > span {
    max-width: 100%;
  }
  .many small:not(.absence) {
    display: none;
  }
  /* A page with room for it may ask for names that wrap. The cards below them stay in line. */
  :global(.whole-names) li {
    grid-row: span 3;
    grid-template-rows: subgrid;
    align-items: start;
  }
  :global(.whole-names) .name {
    align-self: stretch;
    margin-inline: 0;
  }
  :global(.whole-names) .name b {
    overflow-wrap: anywhere;
    white-space: normal;
  }
  :global(.whole-names) .narrow .name {
    flex-direction: column;
    justify-content: start;
    gap: 0;
    text-align: center;
  }
</style>
