<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { Setting } from '#shared/engine/game/header.ts';
  import type { Letter } from '#shared/engine/game/message-log.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import type { DawnBattle, ArmyAtDawn } from '../../ui/board/battle.ts';
  import Board from '../../ui/board/Board.svelte';
  import Charge from '../../ui/board/Charge.svelte';
  import { chargeGroundOf, sidesOf } from '../../ui/board/layout.ts';
  import { useCast, useOwnSeat } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { roadLetterKey, type RoadLetter } from './letters-on-roads.ts';
  import LetterSlip from './LetterSlip.svelte';
  import type { SeatCard } from './replay-part.ts';
  import SeatStanding from './SeatStanding.svelte';

  /** The board without fog: every notebook under its name, the newest letters in their lanes, and at dawn the battle. */
  interface Props {
    setting: Pick<Setting, 'protocol' | 'armies'>;
    standing?: (seat: Seat) => SeatCard | null;
    letters?: readonly RoadLetter[];
    down?: readonly Seat[];
    battle?: DawnBattle | null;
    /** The armies are still on their way, so the battle's outcome isn't shown yet. */
    charging?: boolean;
    lit?: readonly Seat[];
    /** Animates letters and armies at the pace of the dawn film. */
    filmed?: boolean;
    /** A table above the letters. It is given its target height, and how much more it may take. */
    table?: Snippet<[room: number, slack: number]> | undefined;
    /** Shows all the letters, when the board has left some out. */
    onmore?: (() => void) | undefined;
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
    onmore,
    hand,
  }: Props = $props();

  /** A letter's height, in pixels. */
  const SLIP = 40;
  /** The height of the valley's floor during the attack at dawn, in pixels. */
  const FLOOR = 76;
  /** The most letters in a lane. */
  const DEEPEST = 6;

  const cast = useCast();
  const ownSeat = useOwnSeat();
  /** The seat to mark as "you". Only a game without names, such as a solo game, needs the mark. */
  const you = $derived(cast.names.size === 0 ? ownSeat() : null);
  const laptop = new MediaQuery('(min-width: 62rem)');
  /** A seat without a part in the scene appears only while it acts. Announcements to it are left out. */
  const offstage = $derived(
    cast.offstage(setting).filter((seat) => !lit.includes(seat) && !letters.some(({ letter }) => letter.from === seat)),
  );
  const sides = $derived(sidesOf(cast.outline, setting.armies, offstage));
  const onstage = $derived(letters.filter(({ letter }) => !offstage.includes(letter.to)));
  /** A letter uses the lane of the far camp that receives or sends it, or else the lane of its addressee's army. */
  const laneOf = ({ from, to }: Letter): Seat | undefined =>
    [to, from].find((seat) => sides.far.includes(seat)) ??
    sides.far.find((seat) => cast.army(seat) === cast.army(to)) ??
    sides.far[0];
  const current = $derived(onstage.filter(({ isStale }) => isStale !== true));
  const wanted = $derived(sides.far.map((seat) => current.filter(({ letter }) => laneOf(letter) === seat)));
  const longest = $derived(Math.max(0, ...wanted.map(({ length }) => length)));

  let box = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  /** How many letters a lane shows. It shrinks until they all fit, because their words may wrap. */
  let depth = $derived.by(() => (void [wanted, width, height], Math.min(DEEPEST, longest)));
  const lanes = $derived(wanted.map((lane) => lane.slice(0, depth)));
  const folded = $derived(onstage.length - lanes.flat().length);

  $effect(() => {
    void lanes;
    if (!filmed && box && depth > 0 && box.scrollHeight > box.clientHeight + 1) depth -= 1;
  });

  /** A general's officer. Orders are shown there by default, as a general's notebook may show another time. */
  const commanderOf = (general: Seat): Seat =>
    sides.near.find((one) => cast.army(one) === cast.army(general)) ?? general;
  /** In a film, an order is shown under both general and officer, or at a glance one of them would seem to stay behind. */
  const seatsIn = ({ seat, by }: ArmyAtDawn): readonly Seat[] =>
    filmed ? [seat, commanderOf(seat)] : [(table ? undefined : by) ?? commanderOf(seat)];
  const orderOf = (seat: Seat) => battle?.orders.find((one) => seatsIn(one).includes(seat))?.words;
  const sky = $derived(battle === null || charging ? undefined : battle.won ? 'sunrise' : 'overcast');
  /** With a table, the armies set out from the near camps, because it would hide those that leave the far edge. */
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
  <!-- Plain rows collapse to leave room for letters or the attack. Rows with a verdict may use most of that room. -->
  {const kept = $derived(battle === null ? SLIP * Math.max(1, Math.min(2, longest)) : FLOOR)}
  {@render table?.(room - kept, onstage.length > 0 ? kept - SLIP : kept + slack)}
{/snippet}

<div class={['game', { filmed, movable: hand, tabled: table, over: battle }]} role="presentation" onclick={pick}>
  <Board {...sides} {down} {you} {sky} table={table && above} grand={!!table && laptop.current}>
    {#snippet camp(seat)}
      {#if lit.includes(seat)}<i class="spot a{cast.army(seat)}"></i>{/if}
      <!-- The table already shows an officer's round, so only the note goes here. -->
      <SeatStanding standing={standing?.(seat)} order={orderOf(seat)} brief={!!table && sides.near.includes(seat)} />
    {/snippet}
    {#snippet ground(layout)}
      {#if charge !== null}<Charge battle={charge} field={chargeGroundOf(layout)} {charging} />{/if}
    {/snippet}
    <div class="road" bind:this={box} bind:clientWidth={width} bind:clientHeight={height}>
      <div class="lanes">
        {#each lanes as lane, i (i)}
          <div>
            {#each lane as one (roadLetterKey(one))}
              <LetterSlip
                {...one}
                isUp={sides.far.includes(one.letter.to)}
                picked={hand?.picked === roadLetterKey(one)}
                onpress={hand && (() => hand.onletter(one))}
              />
            {/each}
          </div>
        {/each}
      </div>
      {#if folded > 0 && !filmed}
        <svelte:element this={onmore ? 'button' : 'p'} role={onmore && 'button'} class="more" onclick={onmore}>
          <Icon name="letters" /><span aria-hidden="true">+{folded}</span><span class="hidden">
            {m.slip_more({ count: folded })}
          </span>
        </svelte:element>
      {/if}
    </div>
  </Board>
</div>

<style>
  .game {
    height: 100%;
  }
  /* The letters stay between the hills. */
  .road {
    position: relative;
    display: grid;
    flex: 1 1 0;
    align-content: safe center;
    align-self: stretch;
    min-height: 0;
    margin-inline: calc(-1 * var(--s-2));
    overflow: hidden;
  }
  .game :global(.notes) {
    padding-bottom: calc(0.75 * var(--ridge));
  }
  .tabled .road {
    align-content: start;
  }
  .tabled :global(.notes) {
    padding-bottom: calc(1.3 * var(--ridge));
  }
  .lanes {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 3px;
    padding: 3px 3px 3px var(--gutter);
  }
  .more {
    --focus: var(--on-valley);
    display: flex;
    align-items: center;
    justify-self: center;
    min-height: 1.5rem;
    padding: 0 var(--s-1);
    border: 0;
    border-radius: var(--r-paper);
    background: var(--valley);
    color: var(--on-valley);
    font: var(--text-1) / 1.1 var(--font-body);
    outline-offset: -2px;
  }
  button.more {
    box-shadow: inset 0 0 0 1px var(--on-valley-2);
    cursor: pointer;
  }
  .tabled .more {
    position: absolute;
    top: 3px;
    left: 3px;
  }
  /* With a table, hide the far camps' empty notes. The valley needs the space more than it needs a constant height. */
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
  .filmed .road {
    overflow: visible;
  }
</style>
