<script lang="ts" generics="F extends BoardFlight">
  import type { Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { useCast } from '../parts/cast.ts';
  import Camps, { CROWDED_CAMP_WIDTH, NARROW_CAMP_WIDTH } from './Camps.svelte';
  import Landscape from './Landscape.svelte';
  import { pointOnRoad, hillDepthOf, roadPath, type BoardFlight, type Layout } from './layout.ts';

  /**
   * The board: one row of camps along each edge, and the valley between them. It knows no protocol, and shows only what
   * it is given. It fills its container, whose height is set by the caller.
   */
  interface Props {
    far: readonly Seat[];
    near: readonly Seat[];
    /** The viewer is the one seat on the near edge, and their desk stands in for its name. Roads fade into the fog. */
    fog?: boolean;
    /** The valley is left to letters that can be tapped: its hills stay low, and the caller draws the roads. */
    cleared?: boolean;
    /** Seats that have been raided or cut off. */
    down?: readonly Seat[];
    letters?: readonly F[];
    /** Draws a letter, centred on its place on the road. */
    letter?: Snippet<[F]>;
    /** What is pinned under a seat's name. Without it, a board with a table names only the far camps. */
    camp?: Snippet<[Seat]>;
    /** Hides the near camps' names, even though `camp` is given for the far ones. */
    farOnly?: boolean;
    /** What lies in the valley just outside a seat's camp. */
    gate?: Snippet<[Seat]>;
    /** In the fog: what waits at the near end of a far seat's road. */
    queue?: Snippet<[Seat]> | undefined;
    /** SVG on the valley's floor. */
    ground?: Snippet<[Layout]>;
    /** Where the red camp stands, as a fraction of the valley's width. */
    redAt?: number;
    /** The sky at dawn; undefined at night. `sunrise`: the armies have won, and the red camp has fallen. */
    sky?: 'sunrise' | 'overcast' | undefined;
    /** For a short screen: pinned content goes beside each badge, and only players' names are shown. */
    compact?: boolean;
    grand?: boolean;
    /** The valley's height in pixels, for a caller that spaces its letters. The minimum is `--valley-height`. */
    height?: number;
    /** A table in the valley, with a column under each far camp. It is given its target height, and how much more it may take. */
    table?: Snippet<[room: number, slack: number]> | undefined;
    you?: Seat | null;
    /** Notes that lie over the valley. */
    children?: Snippet;
  }
  let {
    far,
    near,
    fog = false,
    cleared = false,
    down = [],
    letters = [],
    letter,
    camp,
    farOnly = fog,
    gate,
    queue,
    ground,
    redAt = 0.5,
    sky,
    compact = false,
    grand = false,
    height = $bindable(0),
    table,
    you = null,
    children,
  }: Props = $props();

  /** The width of a camp below which it has no padding to spare. */
  const PACKED = 64;

  const uid = $props.id();
  const cast = useCast();

  let width = $state(0);
  let tableHeight = $state(0);
  /** One rem in pixels. A projector and a very wide window enlarge it, as the reader's own settings may. */
  const rem = $derived(width === 0 ? 16 : Number.parseFloat(getComputedStyle(document.documentElement).fontSize));
  /** The table's first column, which must fit a time. */
  const gutter = $derived(table && Math.round((grand ? 6.5 : 4.25) * rem));
  const ridge = $derived(hillDepthOf({ height: height || 240, grand, cleared, gutter }));
  // Compare the seats as a string, because callers rebuild equal lists, and a new layout would redraw the scenery. Svelte
  // also reruns a computation that gave the same result whenever any of its sources is written, as a clock is on every
  // tick.
  const sides = $derived(JSON.stringify({ far, near }));
  const layout = $derived({
    ...(JSON.parse(sides) as Layout),
    grand,
    cleared,
    gutter,
    foot: table && ridge + tableHeight,
    width: width || 390,
    height: height || 240,
  });
  const room = $derived((layout.width - (gutter ?? 0)) / Math.max(far.length, near.length));
  /** The height available to the table, between the far hills and the near flags. The scenery gets whatever is left. */
  const tableRoom = $derived(height === 0 ? Infinity : height - 2.6 * ridge);
  /** The fraction of a road that letters travel. They stop at the table's lower edge, and aren't drawn if no road is left. */
  const reach = $derived(table ? 1 - (tableHeight + (grand ? 48 : 24)) / (layout.height - 2 * ridge) : 1);
  const colourOf = (seat: Seat): string => `var(--army-${cast.army(seat)}, var(--ink-2))`;
</script>

{#snippet camps(seats: readonly Seat[])}
  <Camps {seats} {down} {you} {camp} {compact} {room} width={layout.width} isHeading={table !== undefined} />
{/snippet}

{#snippet gates(seats: readonly Seat[])}
  <div class="gates equal-columns">
    {#each seats as seat (seat)}<div style:--sender={colourOf(seat)}>{@render gate?.(seat)}</div>{/each}
  </div>
{/snippet}

<div
  class={[
    'board',
    sky,
    {
      fog,
      compact,
      grand,
      tabled: table,
      narrow: compact || room < NARROW_CAMP_WIDTH,
      crowded: room < CROWDED_CAMP_WIDTH,
      packed: room < PACKED,
    },
  ]}
  style:--camps={Math.max(far.length, near.length)}
  style:--ridge="{ridge}px"
  style:--gutter="{gutter ?? 0}px"
>
  {@render camps(far)}
  <div class="valley" bind:clientWidth={width} bind:clientHeight={height}>
    <Landscape {layout} {redAt} fallen={sky === 'sunrise'}>
      <linearGradient id="{uid}-fog" gradientUnits="userSpaceOnUse" x2="0" y1={layout.height} y2={layout.foot ?? 0}>
        <stop offset="0.2" /><stop offset="0.7" stop-opacity="0" />
      </linearGradient>
      <g class="roads" stroke={fog ? `url(#${uid}-fog)` : 'currentColor'}>
        {#each cleared || (table && !fog) ? [] : near as from (from)}
          {#each far as to (to)}<path d={roadPath(layout, from, to)} />{/each}
        {/each}
      </g>
      {@render ground?.(layout)}
    </Landscape>
    {#each reach < 0 ? [] : letters as flight (flight.key)}
      {const { x, y } = $derived(pointOnRoad(layout, flight.from, flight.to, Math.min(reach, flight.progress)))}
      {const start = $derived(pointOnRoad(layout, flight.from, flight.to, 0))}
      <!-- A letter can animate its walk from the offset `--from-x`, `--from-y`. -->
      <div
        class="letter"
        style:left="{x}px"
        style:top="{y}px"
        style:--from-x="{start.x - x}px"
        style:--from-y="{start.y - y}px"
      >
        {@render letter?.(flight)}
      </div>
    {/each}
    <div class={['over', { queued: queue }]}>
      {#if table}
        <div class="table" bind:clientHeight={tableHeight}>{@render table(tableRoom, 1.5 * ridge)}</div>
      {:else}
        {@render gates(far)}
      {/if}
      <div class="notes">{@render children?.()}</div>
      {#if !fog && near.length > 0}{@render gates(near)}{/if}
      {#if queue}
        <div class="gates queues equal-columns">
          {#each far as seat (seat)}<div style:--sender={colourOf(seat)}>{@render queue(seat)}</div>{/each}
        </div>
      {/if}
    </div>
  </div>
  {#if !farOnly && (camp || !table) && near.length > 0}{@render camps(near)}{/if}
</div>

<style>
  .board {
    position: relative;
    display: grid;
    grid-template: auto minmax(var(--valley-height, 4.5rem), 1fr) auto / minmax(
        calc(var(--camps) * var(--camp-width, 4rem)),
        1fr
      );
    height: 100%;
    min-width: 0;
    /* More than five armies scroll on a phone, unless a live game lowers `--camp-width` to keep every move in sight. */
    overflow-x: auto;
    background: var(--paper);
  }
  .gates > *,
  .board > :global(:where(.camps) > *) {
    display: grid;
    grid-template-columns: minmax(0, calc(12rem + 4 * var(--grow)));
    place-content: start center;
    gap: calc(var(--s-1) + 0.25 * var(--grow));
    padding: var(--s-1) 3px;
  }
  .packed .gates > *,
  .packed > :global(.camps > *) {
    padding-inline: 1px;
  }
  .board > :global(.camps:first-child) {
    padding-left: var(--gutter);
  }
  .tabled {
    --camp-width: 0px;
  }
  .table {
    flex: none;
    margin-top: var(--ridge);
    pointer-events: auto;
  }
  .tabled .valley {
    contain: size;
  }
  /* Reserve the four lines that a reply takes here, so that the valley doesn't jump when one arrives. */
  .fog.crowded :global(.camps button.face) {
    min-height: 4.5rem;
  }
  /* In a container without a height of its own, the valley grows with what lies over it. */
  .valley {
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    overflow: hidden;
    /* Unlike `hidden`, `clip` can't be scrolled by a change of focus. Safari supports it from version 16. */
    overflow: clip;
    background: radial-gradient(var(--valley) 35%, var(--valley-deep));
    forced-color-adjust: none;
  }
  /* The sky at dawn: the paper colour, mixed with some of the night and sun colours. */
  @supports (color: color-mix(in srgb, red, red)) {
    .sunrise {
      --valley: color-mix(in srgb, var(--lantern) 36%, var(--day));
      --valley-deep: var(--day);
      --red-on-valley: var(--captured);
      --day: color-mix(in srgb, var(--valley-line) 22%, var(--paper));
    }
    .overcast {
      --valley: color-mix(in srgb, var(--valley-deep) 55%, gray);
    }
  }
  /* A table needs the night colours behind it to be readable, so with one the daylight shows only on the horizon. */
  .tabled:is(.sunrise, .overcast) {
    --valley: inherit;
    --valley-deep: inherit;
    --red-on-valley: inherit;
  }
  .tabled.sunrise .valley {
    background: linear-gradient(to top, #e9bd86, #8d7f93 5.5rem, #3b4c78 8rem, var(--valley));
  }
  .tabled.sunrise .table {
    background: rgb(31 44 73 / 0.92);
    box-shadow: 0 0 0.375rem 0.125rem rgb(31 44 73 / 0.92);
  }
  .tabled.overcast .valley {
    background: linear-gradient(to top, #5a3340, var(--valley-deep) 9rem);
  }
  .fog .valley {
    background: linear-gradient(rgb(185 196 218 / 0.24) 15%, transparent 70%) var(--valley);
  }
  .grand.fog .valley {
    background: linear-gradient(rgb(185 196 218 / 0.14), transparent 50%) var(--valley);
  }
  .roads {
    color: var(--on-valley-2);
    fill: none;
    stroke-width: 1.6;
    stroke-dasharray: 0.5 6;
    stroke-linecap: round;
    opacity: 0.7;
  }
  :is(.sunrise, .overcast) .roads {
    opacity: 0.25;
  }
  stop {
    stop-color: var(--on-valley);
  }
  .letter {
    position: absolute;
    width: max-content;
    transform: translate(-50%, -50%);
  }
  .over {
    position: relative;
    display: flex;
    flex-direction: column;
    pointer-events: none;
  }
  /* Leaves the far flags in view. */
  .gates:first-child {
    --card-growth: 1;
    margin-top: var(--gate-inset, calc(var(--ridge) - var(--s-2)));
  }
  /* The queues stay at the gate, however little room is left above them. */
  .over.queued {
    justify-content: flex-end;
  }
  .queued > .gates:first-child {
    flex: 0 1000 auto;
    min-height: 0;
    margin-top: 0;
  }
  .queued > .notes {
    flex: 1 1 auto;
    padding-bottom: 2px;
  }
  .queues > div {
    align-content: end;
    padding: 0 1px var(--s-1);
  }
  .gates,
  .letter {
    --focus: var(--on-valley);
  }
  .over :global(:is(button, dialog, .note)) {
    pointer-events: auto;
  }
  .over,
  .letter {
    forced-color-adjust: auto;
  }
  .notes {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
    justify-content: end;
    min-height: 0;
    padding: 0 var(--s-2) var(--s-2);
  }
</style>
