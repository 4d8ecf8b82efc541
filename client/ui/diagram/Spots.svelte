<script lang="ts">
  import { tick } from 'svelte';
  import { binarySearch } from '#shared/engine/diagram/binary-search.ts';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import type { DiagramItem } from './items.ts';

  /** Keyboard navigation through letters and marks in time order. Three are in the DOM, and one takes the focus. */
  interface Props {
    /** In the order in which they happened. */
    items: readonly DiagramItem[];
    /** The event that the keys start from. */
    from: number;
    onpick: ((seq: number) => void) | undefined;
    /** Scrolls past the last item, or before the first. Returns false if there is nothing more. */
    turnpage: (forward: boolean) => boolean;
  }
  let { items, from, onpick, turnpage }: Props = $props();

  const nodes = $state<Record<string, SVGGElement | null>>({});
  let at = $state.raw<DiagramItem | null>(null);

  const index = $derived.by(() => {
    const same = items.findIndex(({ key }) => key === at?.key);
    if (same >= 0) return same;
    return Math.min(
      items.length - 1,
      binarySearch(items, ({ seq }) => seq >= (at?.seq ?? from)),
    );
  });
  const around = $derived(items.slice(Math.max(0, index - 1), index + 2));

  async function go(to: number): Promise<void> {
    const known = at?.seq ?? items[index]?.seq ?? 0;
    let next = items[to];
    if (next === undefined && turnpage(to >= items.length)) {
      await tick();
      next = to < 0 ? items.findLast(({ seq }) => seq < known) : items.find(({ seq }) => seq > known);
    }
    if (next === undefined) return;
    at = next;
    await tick();
    nodes[next.key]?.focus();
  }

  const STEPS: Readonly<Record<string, (index: number, last: number) => number>> = {
    ArrowRight: (i) => i + 1,
    ArrowDown: (i) => i + 1,
    ArrowLeft: (i) => i - 1,
    ArrowUp: (i) => i - 1,
    Home: () => 0,
    End: (_, last) => last,
  };

  function press(event: KeyboardEvent, { seq }: DiagramItem): void {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const step = STEPS[pressedKey(event)];
    if (step !== undefined) void go(step(index, items.length - 1));
    else if (pressedKey(event) === 'Enter' || pressedKey(event) === ' ') onpick?.(seq);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

{#each around as item (item.key)}
  {const { start, end, key } = $derived(item)}
  {const line = $derived(start.x !== end.x || start.y !== end.y)}
  <g
    bind:this={nodes[key]}
    class="spot"
    role="button"
    aria-label={item.words()}
    tabindex={item === items[index] ? 0 : -1}
    onfocus={() => (at = item)}
    onkeydown={(event) => press(event, item)}
    onclick={() => onpick?.(item.seq)}
  >
    {#if line}
      <path d="M{start.x} {start.y}L{end.x} {end.y}" />
    {:else}
      <rect x={start.x - 30} y={start.y - 22} width="60" height="44" rx="8" />
    {/if}
  </g>
{/each}

<style>
  .spot {
    outline: none;
    /* Pointer events go to the shapes themselves. */
    pointer-events: none;
  }
  path,
  rect {
    fill: none;
    stroke: none;
    stroke-width: 3;
  }
  path {
    stroke-width: 9;
    stroke-linecap: round;
    opacity: 0.55;
  }
  .spot:focus-visible > * {
    stroke: var(--focus);
  }
</style>
