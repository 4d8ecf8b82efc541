<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { Setting } from '../../../shared/engine/game/header.ts';
  import type { Letter } from '../../../shared/engine/game/message-log.ts';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import type { Battle, Order } from '../../ui/board/battle.ts';
  import Board from '../../ui/board/Board.svelte';
  import Charge from '../../ui/board/Charge.svelte';
  import { fieldOf, sidesOf } from '../../ui/board/layout.ts';
  import { castHere, ownSeatHere } from '../../ui/parts/cast.ts';
  import { keyOf, type RoadLetter } from './letters-on-roads.ts';
  import LetterSlip from './LetterSlip.svelte';
  import type { Standing } from './replay-part.ts';
  import SeatStanding from './SeatStanding.svelte';

  /** The board without fog: every notebook under its name, every letter in its lane, and at dawn the battle. */
  interface Props {
    setting: Pick<Setting, 'protocol' | 'armies'>;
    standing?: (seat: Seat) => Standing | null;
    letters?: readonly RoadLetter[];
    down?: readonly Seat[];
    battle?: Battle | null;
    /** The armies are still on their way, so the battle's outcome isn't shown yet. */
    charging?: boolean;
    /** The seats that stand in the spotlight. */
    lit?: readonly Seat[];
    /** Letters and armies walk to their places at a film's pace. */
    filmed?: boolean;
    /** Hangs above the letters. It is given the height that it may take, and how much more before it scrolls. */
    table?: Snippet<[room: number, slack: number]> | undefined;
    /** Lets the reader pick a letter or a seat. The keyboard has the seats in a list beside the board. */
    hand?: { picked: string | undefined; onseat(seat: Seat): void; onletter(letter: RoadLetter): void } | undefined;
  }
  let {
    setting,
    standing,
    letters = [],
    down = [],
    battle = null,
    charging = false,
    lit = [],
    filmed = false,
    table,
    hand,
  }: Props = $props();

  /** In pixels: a letter's height, and that of the valley's floor during a charge. */
  const [SLIP, FLOOR] = [40, 76];

  const cast = castHere();
  const ownSeat = ownSeatHere();
  /** A name tells the reader which seat is theirs, but a solo game has none. */
  const you = $derived(cast.names.size === 0 ? ownSeat() : null);
  const phone = new MediaQuery('(max-width: 36rem)');
  const laptop = new MediaQuery('(min-width: 62rem)');
  /** A seat without a part in the scene appears only while it acts. Announcements to it are left out. */
  const offstage = $derived(
    cast.offstage(setting).filter((seat) => !lit.includes(seat) && !letters.some(({ letter }) => letter.from === seat)),
  );
  const sides = $derived(sidesOf(cast.outline, setting.armies, offstage));
  const onstage = $derived(letters.filter(({ letter }) => !offstage.includes(letter.to)));
  /** A letter takes the lane of the far camp at either end of its way, or else that of its addressee's army. */
  const laneOf = ({ from, to }: Letter): Seat | undefined =>
    [to, from].find((seat) => sides.far.includes(seat)) ??
    sides.far.find((seat) => cast.army(seat) === cast.army(to)) ??
    sides.far[0];
  /** Beside a table, a phone has room for one row of letters, and for the near camps only when they have news. */
  const isTight = $derived(table !== undefined && phone.current);
  const lanes = $derived(
    isTight
      ? onstage.map((one) => [one])
      : sides.far.map((seat) => onstage.filter(({ letter }) => laneOf(letter) === seat)),
  );
  const depth = $derived(SLIP * Math.min(3, Math.max(0, ...lanes.map(({ length }) => length))));

  /** An order stands under the player who gave it, or else the army's officer. A notebook may show another time. */
  const commanderOf = (general: Seat): Seat =>
    sides.near.find((one) => cast.army(one) === cast.army(general)) ?? general;
  /** A film is read at a glance, so there it stands under both, or one of them would seem to stay behind. */
  const placesOf = ({ seat, by }: Order): readonly Seat[] =>
    filmed ? [seat, commanderOf(seat)] : [(table ? undefined : by) ?? commanderOf(seat)];
  const orderOf = (seat: Seat) => battle?.orders.find((one) => placesOf(one).includes(seat))?.words;
  const sky = $derived(battle === null || charging ? undefined : battle.won ? 'sunrise' : 'overcast');
  /** A table would hide armies that set out from the far edge. */
  const charge = $derived(
    battle && table
      ? { ...battle, orders: battle.orders.map((one) => ({ ...one, seat: commanderOf(one.seat) })) }
      : battle,
  );

  function pick({ target }: MouseEvent): void {
    const seat = target instanceof Element ? target.closest<HTMLElement>('[data-seat]')?.dataset['seat'] : undefined;
    if (seat !== undefined) hand?.onseat(seat as Seat);
  }
</script>

{#snippet above(room: number, slack: number)}
  <!-- Rows fold to leave room for a letter or for the charge, and cover what is free before they scroll. -->
  {@const kept = battle === null ? Math.max(SLIP, depth) : FLOOR}
  {@render table?.(room + SLIP / 2 - kept, kept - SLIP / 2 + slack - depth)}
{/snippet}

<div
  class={[
    'game',
    {
      filmed,
      movable: hand,
      tabled: table,
      over: battle,
      tight: isTight,
      calm: !battle && down.length + lit.length === 0,
    },
  ]}
  role="presentation"
  onclick={pick}
>
  <Board {...sides} {down} {you} {sky} table={table && above} grand={!!table && laptop.current}>
    {#snippet camp(seat)}
      {#if lit.includes(seat)}<i class="spot a{cast.army(seat)}"></i>{/if}
      <!-- The table has an officer's round already. -->
      <SeatStanding standing={standing?.(seat)} order={orderOf(seat)} brief={!!table && sides.near.includes(seat)} />
    {/snippet}
    {#snippet ground(layout)}
      {#if charge !== null}<Charge battle={charge} field={fieldOf(layout)} {charging} />{/if}
    {/snippet}
    <div class="lanes">
      {#each lanes as lane, i (i)}
        <div>
          {#each lane as one (keyOf(one))}
            <LetterSlip
              {...one}
              isUp={sides.far.includes(one.letter.to)}
              picked={hand?.picked === keyOf(one)}
              onpress={hand && (() => hand.onletter(one))}
            />
          {/each}
        </div>
      {/each}
    </div>
  </Board>
</div>

<style>
  .game {
    height: 100%;
  }
  .lanes {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 3px;
    align-self: stretch;
    margin: auto calc(-1 * var(--s-2));
    padding: 3px 3px 3px var(--gutter);
    overflow: hidden auto;
    pointer-events: auto;
  }
  .tabled .lanes {
    margin-block: 0 auto;
  }
  .tabled :global(.notes) {
    padding-bottom: 0;
  }
  /* The valley needs the room more than it needs a steady height. */
  .tabled :global(.camps:first-child .note:empty),
  .tabled.over :global(.camps:first-child .note) {
    display: none;
  }
  .lanes > div {
    display: grid;
    grid-template-columns: minmax(0, 15rem);
    place-content: start center;
    gap: 3px;
  }
  .movable :global([data-seat]) {
    cursor: pointer;
  }
  .movable :global([data-seat]:hover) {
    background: var(--sunk);
  }
  .spot {
    position: absolute;
    inset: 1px;
    border: 3px solid;
    border-radius: var(--r-control);
  }
  .filmed {
    --t-charge: 1800ms;
    --t-walk: 1400ms;
  }
  .filmed .lanes {
    overflow: visible;
  }
  .tight .lanes {
    grid-auto-columns: minmax(max-content, 7rem);
    justify-content: safe center;
    padding-left: 3px;
    overflow: auto hidden;
  }
  .tight .lanes > div {
    grid-template-columns: 1fr;
  }
  .tight.calm :global(.camps:last-child) {
    display: none;
  }
</style>
