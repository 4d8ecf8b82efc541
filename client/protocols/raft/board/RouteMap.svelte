<script lang="ts">
  import Army from './Army.svelte';
  import { layOutMap, firstDivergentStep, mapRoadPath } from './layout.ts';
  import { termColour, landmarkOf, placeName } from './places.ts';
  import type { EntryView, ServerView } from './view.ts';

  /** A map of where the armies have marched, with dotted tracks for entries not yet applied. The logs say the same in words. */
  let { servers, em, isDawn }: { servers: readonly ServerView[]; em: number; isDawn: boolean } = $props();

  /** Where the woods stand, as fractions of the map. */
  const WOODS = [
    [0.03, 0.18],
    [0.13, 0.86],
    [0.24, 0.14],
    [0.66, 0.52],
    [0.94, 0.5],
    [0.52, 0.95],
  ] as const;

  const box = $state({ width: 0, height: 0 });
  /** The pixels in one of the map's units. A taller map is drawn larger, as far as its width allows. */
  const scale = $derived(Math.max(em / 12, Math.min(box.height / 80, box.width / (170 + 40 * servers.length))));
  const width = $derived(box.width / scale || 360);
  const height = $derived(box.height / scale || 60);
  /** A no-op names no place, so it isn't on the map and moves no army. */
  const placesIn = (entries: readonly EntryView[] = []) => entries.filter(({ place }) => place !== null);
  const marchers = $derived(servers.map((one) => ({ ...one, log: placesIn(one.log), route: placesIn(one.route) })));
  const parting = $derived(firstDivergentStep(marchers));
  /** At dawn only the applied entries are drawn, up to the step at which the armies diverge. */
  const drawn = $derived(
    isDawn ? marchers.map((server) => ({ ...server, log: [], route: server.route.slice(0, parting) })) : marchers,
  );
  const { start, skipped, sites, ways } = $derived(layOutMap(drawn, width, height));
  const river = $derived(`M${width * 0.45} -20q-22 ${height * 0.4} -4 ${height * 0.6 + 10}t-18 ${height + 60}`);

  /** Armies at one place stand in a column before it. */
  function behind(id: number): number {
    const ahead = ways.slice(id + 1).filter(({ marched }) => marched.at(-1) === ways[id]?.marched.at(-1));
    return 21 + ahead.length * (isDawn ? 17 : 15.5);
  }

  /** Places a site's name clear of the outgoing road. */
  function labelOf({ step, y }: (typeof sites)[number]) {
    if (step === sites.at(-1)?.step) return { x: 16, y: 4 };
    const isHigh = y < height / 2;
    if (sites.filter((site) => site.step === step).length > 1) return { x: 15, y: isHigh ? -3 : 8 };
    return { y: isHigh ? 22 : -14, 'text-anchor': 'middle' };
  }
</script>

<div class="map" bind:clientWidth={box.width} bind:clientHeight={box.height}>
  <svg class="land" viewBox="0 0 {width} {height}" aria-hidden="true">
    <path class="bank" d={river} />
    <path class="river" d={river} />
    {#each WOODS as [x, y] (x)}
      <path
        class="wood"
        d="M{x * width} {y * height}q2.5 -8 5 0zm7 5q2.5 -8 5 0zm4 -8q2.5 -8 5 0zm-15 10q2.5 -8 5 0z"
      />
    {/each}
  </svg>
  <svg viewBox="0 0 {width} {height}" font-size="12" aria-hidden="true">
    {#if sites.length === 0}<path class="track" d={mapRoadPath([start, { x: width, y: height * 0.35 }])} />{/if}
    {#each ways as { planned }, id (id)}<path class="track" d={mapRoadPath(planned)} />{/each}
    {#each ['verge', 'road'] as layer (layer)}
      {#each ways as { marched }, id (id)}<path class={layer} d={mapRoadPath(marched)} />{/each}
    {/each}
    <g transform="translate({start.x} {start.y})">
      {#if skipped === 0}
        <path class="tents" d="M-2 3l7 -12l8 12zM-12 7l9 -15l9 15zM-5.5 7l2.5 -7l2.5 7" />
      {:else}
        <text y="-6" text-anchor="middle">…</text>
      {/if}
    </g>
    {#each sites as site (`${site.step} ${site.place}`)}
      <g
        class={['site', { reached: site.isReached }]}
        transform="translate({site.x} {site.y})"
        style:color={termColour(site.term)}
      >
        {#if site.isReached && site.step === parting}<circle class="astray" r="13.5" />{/if}
        <circle r="10.5" />
        <path d={landmarkOf(site)} transform="scale(0.66) translate(-12 -12)" />
        <text {...labelOf(site)}>{placeName(site)}</text>
      </g>
    {/each}
    {#key isDawn}
      {#each ways as { marched }, id (id)}
        <Army {id} name={servers[id]?.name ?? ''} way={marched} behind={behind(id)} {isDawn} />
      {/each}
    {/key}
  </svg>
</div>

<style>
  .map {
    position: relative;
    flex: 1;
    width: 100%;
    min-height: 3.6em;
    forced-color-adjust: none;
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .land {
    z-index: -2;
  }
  .bank {
    stroke: var(--valley-line);
    stroke-width: 4.5;
    opacity: 0.6;
  }
  .river {
    stroke: var(--valley-deep);
    stroke-width: 2.8;
  }
  .wood {
    fill: var(--valley-line);
    opacity: 0.7;
  }
  .track {
    stroke: var(--on-valley-2);
    stroke-width: 1.4;
    stroke-dasharray: 0.5 5;
  }
  .verge {
    stroke: var(--valley-deep);
    stroke-width: 6;
  }
  .road {
    stroke: var(--chosen);
    stroke-width: 2.6;
  }
  .tents {
    fill: var(--bright);
    stroke: var(--on-bright);
  }
  circle {
    fill: var(--valley-deep);
  }
  .site path {
    stroke: currentColor;
    stroke-width: 1.7;
  }
  .reached circle {
    fill: currentColor;
  }
  .reached path {
    stroke: var(--on-bright);
  }
  .reached .astray {
    fill: var(--valley-deep);
    stroke: var(--red-on-valley);
    stroke-width: 1.8;
  }
  text {
    fill: var(--on-valley-2);
    stroke: var(--valley);
    stroke-width: 3;
    paint-order: stroke;
  }
  .reached text {
    fill: var(--on-valley);
    font-weight: 700;
  }
</style>
