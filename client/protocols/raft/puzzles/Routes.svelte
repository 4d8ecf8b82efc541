<script lang="ts">
  import { NAMES, type Log } from '../../../../shared/protocols/raft/position.ts';
  import { placeName } from './words.ts';

  /** A map of where the armies have marched. The road forks where they part. The logs say the same in words. */
  let { routes }: { routes: readonly Log[] } = $props();

  const HOME = { x: 36, y: 50, name: '' };

  const stride = $derived(260 / Math.max(1, ...routes.map(({ length }) => length)));
  const roads = $derived(
    routes.map((route) => [
      HOME,
      ...route.map((entry, index) => {
        const places = [...new Set(routes.flatMap((other) => other[index]?.place ?? []))];
        const y = (100 * (places.indexOf(entry.place) + 0.5)) / places.length;
        return { x: HOME.x + stride * (index + 1), y, name: placeName(entry) };
      }),
    ]),
  );
</script>

<div aria-hidden="true">
  <svg viewBox="0 0 350 104">
    {#each roads as road, id (id)}
      <polyline
        class="a{id + 1}"
        points={road.map(({ x, y }) => `${x},${y + 4 * (id - 1)}`).join(' ')}
        pathLength="1"
      />
    {/each}
    {#each roads as road, id (id)}
      {@const [from = HOME, to = HOME] = road.slice(-2)}
      {#each road as { x, y, name } (x)}<text {x} y={y + 24}>{name}</text>{/each}
      <g class="a{id + 1}" style:--from="{from.x}px {from.y}px" style:translate="{to.x + 21 * (id - 1)}px {to.y}px">
        <use href="#shield" x="-12" y="-13" width="24" height="24" />
        <text y="3">{NAMES[id]}</text>
      </g>
    {/each}
  </svg>
</div>

<style>
  div {
    position: relative;
    flex: 1;
    width: 100%;
    margin-bottom: 3px;
    border-radius: var(--r-paper);
    background: var(--raised);
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
  }
  polyline {
    fill: none;
    stroke: currentColor;
    stroke-width: 2.5;
    stroke-dasharray: 1;
    animation: drawn calc(2 * var(--t-mark)) linear;
  }
  text {
    fill: var(--ink);
    font-size: 13px;
    font-weight: 700;
    text-anchor: middle;
  }
  g {
    animation: march calc(2 * var(--t-mark)) linear;
  }
  g text {
    fill: var(--on-army);
  }
  @keyframes drawn {
    from {
      stroke-dashoffset: 1;
    }
  }
  @keyframes march {
    from {
      translate: var(--from);
    }
  }
</style>
