<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { prefersReducedMotion, Tween } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import Board from '../../ui/board/Board.svelte';
  import Charge from '../../ui/board/Charge.svelte';
  import { chargeGroundOf, roadPath } from '../../ui/board/layout.ts';
  import Stamp from '../../ui/board/Stamp.svelte';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import CampLines from './CampLines.svelte';
  import { DawnAnimation, withArmiesAtOfficers } from './dawn.svelte.ts';
  import DawnNote from './DawnNote.svelte';
  import Envelope from './Envelope.svelte';
  import OrderLabel from './OrderLabel.svelte';
  import { minValleyHeight, layOutLetterRows } from './rows.ts';
  import type { BoardMove, Controls, BoardPosition, RoadSpot } from './board-position.ts';
  import { labelInName } from '../../ui/words/label-in-name.ts';

  /** The board with nothing hidden, where letters wait until they are let through. `--board-size` sets its text size. */
  let {
    picture,
    onmove,
    hinted,
    compact = false,
    ending,
    stars,
    tripMs = 950,
  }: Controls & { picture: BoardPosition } = $props();

  /** The fraction of a trip's animation that the letter takes. The reply takes the rest. */
  const OUTWARD = 0.2;

  const cast = useCast();
  const dawn = new DawnAnimation(() => ending && withArmiesAtOfficers(ending, picture));

  let board = $state<HTMLElement>();
  let height = $state(0);
  const low = new MediaQuery('max-height: 500px');
  const spacing = $derived({ ...picture, isLow: low.current });
  const least = $derived(minValleyHeight(spacing));
  const rows = $derived(layOutLetterRows(spacing, Math.max(height, least)));
  /** The red camp's position. It is between two camps' roads, so that no waiting letter covers it. */
  const redAt = $derived(Math.ceil(picture.far.length / 2) / picture.far.length);

  const turn = $derived(picture.turn);
  let shown = Number.NaN;
  const isMoving = $derived.by(() => {
    const before = shown;
    shown = turn;
    return turn === before + 1 && !prefersReducedMotion.current;
  });

  const trip = new Tween(1);
  $effect(() => {
    void turn;
    void trip.set(isMoving ? 0 : 1, { duration: 0 });
    if (isMoving) void trip.set(1, { duration: untrack(() => tripMs) });
  });

  function progressOf({ from, row }: RoadSpot): number {
    const progress = rows.progress[row] ?? 0;
    return picture.near.includes(from) ? progress : 1 - progress;
  }

  type Piece = Omit<RoadSpot, 'row'> & { readonly key: string; readonly progress: number; readonly text?: string };
  const waiting = $derived(
    picture.stops.map((stop): Piece => ({ ...stop, key: `${stop.from} ${stop.to}`, progress: progressOf(stop) })),
  );
  const travelling = $derived.by((): readonly Piece[] => {
    const { delivered, reply } = picture;
    const t = trip.current;
    if (t < OUTWARD && delivered) {
      const progress = progressOf(delivered) + ((1 - progressOf(delivered)) * t) / OUTWARD;
      return [{ key: 'out', from: delivered.from, to: delivered.to, progress, text: '' }];
    }
    return t >= OUTWARD && t < 1 && reply ? [{ ...reply, key: 'back', progress: (t - OUTWARD) / (1 - OUTWARD) }] : [];
  });

  const labelOf = ({ id, label }: BoardMove): string => (id === hinted ? m.puzzle_hinted({ move: label }) : label);

  /** The pressed control usually disappears. The focus then goes to the same seat's next letter, if there is one. */
  async function press(id: string, seat: Seat): Promise<void> {
    onmove?.(id);
    await tick();
    if (document.activeElement !== document.body) return;
    [`[data-from=${seat}] button`, '.stamp', '[data-from] button', 'button']
      .map((selector) => board?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus({ preventScroll: true });
  }
</script>

{#snippet powers(actions: readonly BoardMove[], seat: Seat)}
  <div class="powers">
    {#each onmove ? actions : [] as action (action.id)}
      <button
        class={{ hinted: action.id === hinted }}
        data-move={action.id}
        aria-label={labelInName([action.title], labelOf(action))}
        onclick={() => void press(action.id, seat)}
      >
        {action.title}
      </button>
    {/each}
  </div>
{/snippet}

<div class="puzzle" style:--valley-height="{least}px" style:--gate-inset="{rows.inset}px" bind:this={board}>
  <Board
    far={picture.far}
    near={picture.near}
    down={picture.down ?? []}
    letters={dawn.ending ? [] : [...waiting, ...travelling]}
    redAt={dawn.ending ? 0.5 : redAt}
    sky={dawn.sky}
    {compact}
    bind:height
  >
    {#snippet camp(seat)}
      {const camp = $derived(picture.campOf(seat))}
      {const start = $derived(onmove && camp.start)}
      <div class="camp" style:--room={camp.room}>
        {#if start}
          <Stamp
            {...start}
            move={start.id}
            label={labelOf(start)}
            hinted={start.id === hinted}
            onpress={() => press(start.id, seat)}
          />
        {:else}
          <CampLines {camp} active={seat === picture.active} />
        {/if}
        {#if camp.isPicked !== undefined}
          <button
            class="pick bare-button"
            data-move={seat}
            aria-label={cast.label(seat)}
            aria-pressed={camp.isPicked}
            onclick={() => onmove?.(seat)}
          ></button>
        {/if}
      </div>
    {/snippet}
    {#snippet gate(seat)}
      {const order = $derived(dawn.ending?.orders.find((one) => one.seat === seat))}
      {#if order && (!picture.officersOrder || picture.near.includes(seat))}
        <OrderLabel {order} isTold={dawn.ending?.news?.told.includes(seat)} />
      {:else}
        {@render powers(picture.campOf(seat).powers ?? [], seat)}
      {/if}
    {/snippet}
    {#snippet ground(layout)}
      {#each dawn.waves as wave (wave.hour)}
        <Charge battle={wave} field={chargeGroundOf(layout)} charging={wave.charging} />
      {/each}
      {#each dawn.ending ? [] : picture.used as { from, to } (`${from} ${to}`)}
        <path d={roadPath(layout, from, to)} />
      {/each}
      {#if picture.red}<text x={layout.width * redAt} y="50%" dy={layout.height / 8 + 12}>{picture.red}</text>{/if}
    {/snippet}
    {#snippet letter({ from, to, letter, straggler, power, trace, text }: Piece)}
      {#if straggler}
        <button
          class={[
            'straggler',
            { hinted: straggler.id === hinted, narrow: picture.far.length > 3, last: to === picture.far.at(-1) },
          ]}
          data-move={straggler.id}
          aria-label={labelInName([straggler.title, straggler.detail], labelOf(straggler))}
          disabled={!onmove}
          onclick={() => void press(straggler.id, from)}
        >
          <span>{straggler.title}</span><b>{straggler.detail}</b>
        </button>
      {/if}
      {#if letter}
        {const isMove = $derived(onmove !== undefined && letter.isHeld !== true)}
        {#key `${letter.title} ${letter.detail}`}
          <Envelope
            {letter}
            {from}
            label={isMove ? labelOf(letter) : undefined}
            hinted={letter.id === hinted}
            sent={isMoving}
            late={(picture.reply ?? picture.delivered) !== undefined}
            onpress={isMove ? () => press(letter.id, from) : undefined}
          />
        {/key}
      {:else if power && onmove}
        {@render powers([power], from)}
      {:else if trace}
        <span class={['trace', { chosen: trace.isChosen }]}><Icon name={trace.icon} /></span>
      {:else if text !== undefined}
        <b class="travelling" aria-hidden="true"><Icon name="slip" />{text}</b>
      {/if}
    {/snippet}
    <DawnNote {dawn} {stars} isHigh={picture.officersOrder} />
  </Board>
</div>

<style>
  .puzzle {
    --size: var(--board-size, 0.75rem);
    --line-height: calc(1.4 * var(--size));
    /* A letter is bright in both themes. */
    --bright: #fffdf7;
    --on-bright: #241d14;
    --s-1: 2px;
    --t-charge: calc(1.35 * var(--t-mark));
    display: grid;
    grid-template: minmax(min-content, 1fr) / minmax(0, 1fr);
    min-width: 0;
  }
  .camp,
  .powers,
  .trace,
  .travelling {
    font-size: var(--size);
  }
  .camp {
    display: flex;
    min-height: calc(var(--room) * var(--line-height) + 2px);
  }
  /* The toggle covers the whole camp, including its name. */
  .pick {
    position: absolute;
    inset: 0 1px;
    border: 2px dashed var(--action);
    border-radius: var(--r-control);
  }
  .pick[aria-pressed='true'] {
    border: 3px solid var(--action);
  }
  path {
    fill: none;
    stroke: var(--on-valley);
    stroke-width: 2;
  }
  text {
    fill: var(--red-on-valley);
    stroke: var(--valley);
    stroke-width: 5;
    font: var(--text-2) var(--font-body);
    paint-order: stroke;
    text-anchor: middle;
  }
  /* An older letter sits beside the newer one, which moves over. Five generals leave no room, so there it covers a corner. */
  .straggler {
    position: absolute;
    z-index: 1;
    top: 50%;
    left: calc(50% + 2.15 * var(--size));
    display: grid;
    min-width: 1.75rem;
    min-height: 2.25rem;
    padding: 0 2px;
    border: 1px dashed var(--on-bright);
    border-radius: var(--r-paper);
    background: #e3d6b8;
    color: var(--on-bright);
    font-size: calc(0.8 * var(--size));
    line-height: 1.1;
    place-content: center;
    translate: 0 -50%;
  }
  .straggler:not(.narrow) + :global(.envelope) {
    left: -0.7em;
  }
  /* The last general's letters stand at the board's edge, so there it sits on the inner side. */
  .straggler.last:not(.narrow) {
    right: calc(50% + 2.15 * var(--size));
    left: auto;
  }
  .straggler.last:not(.narrow) + :global(.envelope) {
    left: 0.7em;
  }
  .straggler:enabled {
    cursor: pointer;
  }
  .narrow {
    top: 20%;
    left: calc(50% + 1.1 * var(--size));
    min-width: 1.5rem;
    min-height: 1.5rem;
  }
  .narrow span {
    display: none;
  }
  /* A moving letter passes over the letters that wait at the gates. */
  .puzzle :global(.letter:has(.travelling)) {
    z-index: 1;
    pointer-events: none;
  }
  .travelling,
  .trace {
    display: flex;
    align-items: center;
    gap: 0.25em;
    padding: 3px;
    border: 1px solid var(--valley-line);
    border-radius: var(--r-round);
    background: var(--valley-deep);
    color: var(--on-valley-2);
  }
  .travelling {
    border-radius: var(--r-paper);
    background: var(--bright);
    color: var(--on-bright);
  }
  :is(.travelling, .trace) > :global(.icon) {
    width: 1.2em;
    height: 1.2em;
  }
  .chosen {
    border-color: transparent;
    background: var(--chosen);
    color: var(--on-bright);
  }
  .powers {
    display: flex;
    justify-content: center;
    gap: 3px;
  }
  .powers button {
    position: relative;
    flex: 0 1 auto;
    min-width: var(--touch);
    height: 2rem;
    padding: 0 0.4em;
    border: 1px solid var(--red-on-valley);
    border-radius: var(--r-round);
    background: var(--valley-deep);
    color: var(--red-on-valley);
    font-size: inherit;
    font-weight: 600;
    white-space: nowrap;
    cursor: pointer;
  }
  .powers button::after {
    content: '';
    position: absolute;
    inset: -0.4rem 0;
  }
  .straggler.hinted,
  .powers .hinted {
    box-shadow: 0 0 0 6px var(--violation);
  }
  @media (forced-colors: active) {
    .chosen,
    .powers .hinted {
      border: 4px double;
    }
  }
</style>
