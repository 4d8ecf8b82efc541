<script lang="ts">
  import { untrack } from 'svelte';
  import { sineInOut } from 'svelte/easing';
  import { prefersReducedMotion, Tween } from 'svelte/motion';
  import type { Point } from '#client/ui/board/hill.ts';
  import { roadHeightAt } from './layout.ts';

  /** An army on the map. It walks along its road to the end of `way`, and halts `behind` it. */
  interface Props {
    id: number;
    name: string;
    way: readonly Point[];
    behind: number;
    /** At dawn, the army marches the whole way again, with its soldiers. */
    isDawn: boolean;
  }
  let { id, name, way, behind, isDawn }: Props = $props();

  const MARCH_MS = 1300;
  const RANKS = [-6, 0, 6];

  const goal = $derived({ steps: way.length - 1, behind });
  const walk = new Tween(
    untrack(() => (isDawn ? { ...goal, steps: 0 } : goal)),
    { easing: sineInOut },
  );
  $effect(() => void walk.set(goal, { duration: prefersReducedMotion.current ? 0 : MARCH_MS }));

  const x = $derived.by(() => {
    const steps = Math.min(walk.current.steps, goal.steps);
    const from = way[Math.floor(steps)]?.x ?? 0;
    const to = way[Math.ceil(steps)]?.x ?? 0;
    return from + (to - from) * (steps % 1) - walk.current.behind;
  });
</script>

<g class="army a{id + 1}" transform="translate({x} {roadHeightAt(way, x) - (isDawn ? 12 : 0)})">
  {#each isDawn ? RANKS : [] as rank (rank)}
    <path d="M{rank - 2.5} 20l1 -7h3l1 7zm2.5 -11.5a2 2 0 1 0 0.1 0z" />
  {/each}
  <use href="#shield" x="-8.5" y="-9" width="17" height="17" />
  <text y="2.5" font-size={name.length > 1 ? 8 : 10.5}>{name}</text>
</g>

<style>
  g {
    fill: currentColor;
    filter: drop-shadow(0 0 0.6px var(--slip)) drop-shadow(0 0 0.6px var(--slip));
  }
  text {
    fill: var(--on-army);
    font-weight: 700;
    text-anchor: middle;
  }
</style>
