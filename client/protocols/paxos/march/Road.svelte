<script lang="ts">
  import { pressedKey } from '#client/platform/browser/keyboard.ts';
  import { labelInName } from '#client/ui/words/label-in-name.ts';
  import { m } from '#messages';
  import Fort from './Fort.svelte';
  import { SOLDIER_PATH, type FortTile } from './tiles.ts';

  /**
   * Draws the forts along the road, with the army in front of the first one that hasn't fallen. Forts are numbered from
   * 1. The layout depends only on the number of forts and the container's width.
   */
  interface Props {
    label: string;
    tiles: readonly FortTile[];
    /** How many forts the army has passed. */
    run: number;
    selected?: number | null;
    onselect?: (fort: number) => void;
    /** True if selecting a fort opens another screen. The arrow keys then only move the focus. */
    opens?: boolean;
    terse?: boolean;
    /** It fills its container's height, with fewer forts in a row. */
    large?: boolean;
    /** The keys A to L select the forts. */
    keyed?: boolean;
  }
  let { label, tiles, run, selected = null, onselect, opens, terse, large, keyed }: Props = $props();

  /** The skylines behind the forts, used in turn. Each starts and ends at the same height, so they join up. */
  const HILLS = ['Q10 1 24 5T60 6', 'Q14 2 30 6T60 6', 'Q20 -2 38 4T60 6', 'Q8 3 16 4Q30 -1 42 5T60 6'];

  /** The length of a row, once the forts are spread evenly over rows of at most this many. */
  const rowOf = (most: number): number => Math.ceil(tiles.length / Math.ceil(tiles.length / most));

  /** Changes only when the army moves, so that another update doesn't cut its walk short. */
  const passed = $derived(run);
  let passedBefore: number | undefined;
  /** How many forts the army has just walked past. */
  const stride = $derived.by(() => {
    const from = passedBefore ?? passed;
    passedBefore = passed;
    return passed - from;
  });

  const buttons: (HTMLElement | null)[] = $state([]);

  /** The road is one tab stop, and the arrow keys move along it. */
  function step(event: KeyboardEvent, index: number): void {
    const columns = buttons.filter((one) => one?.offsetTop === buttons[0]?.offsetTop).length;
    const by = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[pressedKey(event)];
    if (by === undefined) return;
    event.preventDefault();
    const next = (index + by + tiles.length) % tiles.length;
    if (!opens) onselect?.(next + 1);
    buttons[next]?.focus();
  }

  function spoken({ name, label: what, star }: FortTile, i: number): string {
    const prize = star && (star === 'won' ? m.march_road_star_won() : m.march_road_star());
    return m.march_at({ fort: name, what: [what, prize, i === run && m.march_gap()].filter(Boolean).join(', ') });
  }

  const noteOf = ({ icon, note }: FortTile): string =>
    icon === 'slip' ? m.march_tile_letters({ count: Number(note) }) : note;

  /** The count of waiting letters and a signal are drawn above the fort's name, so they come first. */
  function buttonName(tile: FortTile, i: number): string {
    const name = labelInName([tile.name, terse ? '' : noteOf(tile)], spoken(tile, i));
    return [tile.icon === 'slip' && tile.note, tile.speech, name].filter(Boolean).join(' ');
  }
</script>

{#snippet face(tile: FortTile, i: number)}
  <span class="scene">
    <svg class="hills" viewBox="0 0 60 12" preserveAspectRatio="none" aria-hidden="true">
      <path d="M0 12V6{HILLS[i % HILLS.length]}V12z" />
    </svg>
    <Fort {tile} />
    {#if i === Math.min(run, tiles.length - 1)}
      <span class={['army', { walking: stride > 0, through: run > i }]} style:--stride={stride}>
        <svg viewBox="-30 -29 60 29" preserveAspectRatio="xMidYMax meet" aria-hidden="true">
          {#each [1, 2, 3] as army (army)}
            <g class="a{army}" transform="translate({5.2 * army - 31} {army === 2 ? 2.5 : 1.5})">
              <path d={SOLDIER_PATH} />
            </g>
          {/each}
        </svg>
      </span>
    {/if}
    {#if tile.speech}<span class="speech">{tile.speech}</span>{/if}
  </span>
  <b>{tile.name}</b>
  {#if !terse}
    <small class="one-line" data-cuts>{noteOf(tile)}</small>
  {/if}
{/snippet}

<div
  class={['road', { terse, large, many: tiles.length > 6 }]}
  role={onselect ? 'toolbar' : 'group'}
  aria-label={label}
>
  <div class="forts" style:--narrow={rowOf(large ? 4 : 6)} style:--wide={large ? rowOf(6) : tiles.length}>
    {#each tiles as tile, i (i)}
      {const classes = $derived(['fort', tile.look, { passed: i < run }])}
      {#if onselect}
        <button
          class={[classes, 'bare-button']}
          type="button"
          data-fort={i + 1}
          aria-label={buttonName(tile, i)}
          aria-pressed={opens ? undefined : selected === i + 1}
          aria-keyshortcuts={keyed ? String.fromCodePoint(65 + i) : undefined}
          tabindex={(selected ?? 1) === i + 1 ? 0 : -1}
          bind:this={buttons[i]}
          onclick={() => onselect(i + 1)}
          onkeydown={(event) => step(event, i)}
        >
          {@render face(tile, i)}
        </button>
      {:else}
        <div class={classes} role="img" aria-label={spoken(tile, i)}>{@render face(tile, i)}</div>
      {/if}
    {/each}
  </div>
</div>

<style>
  .road {
    --note: 1rem;
    container-type: inline-size;
    isolation: isolate;
    width: 100%;
    overflow: hidden;
    overflow: clip;
    background: var(--sunk);
    color: var(--ink-2);
    font-size: var(--text-2);
  }
  .terse {
    --note: 0rem;
  }
  .forts {
    --columns: var(--narrow);
    --row: 3.75rem;
    --track: 3px;
    --name: 1rem;
    display: grid;
    grid-auto-rows: calc(var(--row) + var(--note));
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    font-size: var(--text-1);
  }
  :where(.many.terse) .forts {
    --row: 2.75rem;
    --track: 2px;
    --name: 0.9375rem;
    font-size: 0.8em;
  }
  :where(.many:not(.terse)) .forts {
    --row: 3.375rem;
  }
  @container (max-width: 18rem) {
    .forts {
      font-size: 0.75em;
    }
  }
  @container (min-width: 42rem) {
    .road .forts {
      --columns: var(--wide);
    }
  }
  @media not all and (max-height: 500px) {
    @container (min-width: 42rem) {
      .road .forts {
        --row: 4rem;
        --track: 4px;
        --name: 1.375rem;
        font-size: var(--text-2);
      }
    }
    @container (min-width: 54rem) {
      .road .forts {
        --row: 5.25rem;
        --track: 5px;
      }
    }
  }
  .large,
  .large .forts {
    grid-auto-rows: minmax(0, 1fr);
    height: 100%;
  }
  .fort {
    counter-increment: fort;
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) var(--name) var(--note) / minmax(0, 1fr);
    align-items: stretch;
    min-width: 0;
    padding: calc(var(--track) - 2px) 0 0;
    text-align: center;
    white-space: nowrap;
  }
  button {
    border-radius: var(--r-control);
    outline-offset: -3px;
  }
  @media (hover: hover) {
    button:hover {
      background: var(--paper);
    }
  }
  button[aria-pressed='true'] {
    background: var(--slip);
    box-shadow: inset 0 0 0 1.5px var(--action);
  }
  .scene {
    position: relative;
    margin-bottom: var(--track);
    pointer-events: none;
  }
  /* The road ahead is dashed, and is inked in behind the army. */
  .scene::before,
  .scene::after {
    content: '';
    position: absolute;
    inset: 100% 0 auto;
    height: var(--track);
  }
  .scene::before {
    border-top: 1px solid var(--line);
    border-bottom: 1px dashed var(--line);
  }
  .scene::after {
    border-top: var(--track) solid var(--ink-2);
    transform: scaleX(0);
    transform-origin: left;
    transition: transform var(--t-mark) var(--t-move) ease-in-out;
  }
  .passed .scene::after {
    transform: none;
  }
  .hills,
  .army,
  .army svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .hills {
    z-index: -1;
    fill: var(--edge);
    opacity: 0.5;
  }
  b {
    font: 600 1em / calc(var(--name) - 2px) var(--font-display);
  }
  .fallen b {
    font-weight: 400;
  }
  :is(.ready, [aria-pressed='true']) b {
    color: var(--ink);
    font-weight: 700;
  }
  /* The English names run from A to L, so friends who read different languages can use the letter. */
  b:lang(zh)::before {
    content: counter(fort, upper-alpha);
    margin-right: 1px;
    font: 400 0.85em / 1 var(--font-body);
  }
  small {
    margin-top: -2px;
    color: var(--ink-3);
    font-size: var(--text-1);
    line-height: var(--note);
  }
  .lost :is(b, small) {
    color: var(--violation);
  }
  .speech {
    position: absolute;
    z-index: 2;
    top: 0;
    left: max(0px, 50% - 3.75em);
    padding: 0 0.2em;
    border: 1px solid;
    border-radius: var(--r-control);
    background: var(--slip);
    color: var(--ink);
    font: 500 0.9em / 1.1 var(--font-body);
  }
  .speech::after {
    content: '';
    position: absolute;
    top: 100%;
    left: 0.8em;
    border-top: 0.4em solid;
    border-left: 0.5em solid transparent;
  }
  .army {
    z-index: 1;
  }
  .army path {
    fill: currentcolor;
    stroke: var(--raised);
    stroke-width: 0.9;
    paint-order: stroke;
  }
  /* The army walks in from the left, so at the start of a row it doesn't cross the map. */
  .walking {
    animation: walk var(--t-mark) var(--t-move) ease-in-out backwards;
  }
  .walking path {
    animation: hop var(--t-tap) var(--t-move) 6 alternate;
  }
  .through.walking path {
    animation: cheer var(--t-move) var(--t-move) 8 alternate;
  }
  @keyframes walk {
    from {
      transform: translateX(calc(-100% * var(--stride)));
    }
  }
  @keyframes hop {
    to {
      transform: translateY(-1.5px);
    }
  }
  @keyframes cheer {
    to {
      transform: translateY(-5px);
    }
  }
  @media (forced-colors: active) {
    .hills {
      display: none;
    }
  }
</style>
