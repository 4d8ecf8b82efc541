<script lang="ts">
  import { tick } from 'svelte';
  import { EVERYTHING, numbersIn, type Filter } from '../../../shared/engine/diagram/filter.ts';
  import { sheetOf, TURNED_BELOW } from '../../../shared/engine/diagram/picture.ts';
  import { IN_VIEW, wholeOf, type Viewport } from '../../../shared/engine/diagram/viewport.ts';
  import Diagram from '../../ui/diagram/Diagram.svelte';
  import DiagramFilter from '../../ui/diagram/DiagramFilter.svelte';
  import ExportMenu from '../../ui/diagram/ExportMenu.svelte';
  import { seatsIn, type FullSession } from './open-session.ts';
  import type { Playhead } from './playhead.svelte.ts';

  /** A replay's space-time diagram, with its filter and export. It scrolls inside its container. */
  interface Props {
    session: FullSession;
    head: Playhead;
    /** The name of an exported picture. */
    name: string;
    /** There is room for a short game as a whole, and for the tools above it. */
    wide: boolean;
  }
  let { session, head, name, wide }: Props = $props();

  const { index } = $derived(session);

  const game = $derived({ setting: index.header, session: index.header.id, seen: index.seen, now: head.ends });

  /** A game of up to this many events is still legible when it is shown whole. */
  const SHORT = 300;

  let panel = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  let filter = $state.raw<Filter>(EVERYTHING);
  // svelte-ignore state_referenced_locally (from then on, the reader zooms)
  let stretch = $state.raw<Viewport | null>(
    wide && index.events.length <= SHORT ? { start: 0, length: Number.MAX_SAFE_INTEGER } : null,
  );

  /** The pixels that a row of the diagram's buttons and its slider need, and the least that its picture gets. */
  const [BUTTONS, SLIDER, LOWEST] = [52, 44, 280];
  const isZoomed = $derived((stretch?.length ?? IN_VIEW) < wholeOf(index.drawing.time).length);
  /** The length at which the picture, scaled to the panel's width, fits its height. */
  const least = $derived.by(() => {
    const sheet = sheetOf(index.drawing, { moment: head.ends, viewport: wholeOf(index.drawing.time), turned: false });
    return Math.ceil(
      (width * sheet.height) /
        Math.max(LOWEST, height - BUTTONS * (width < TURNED_BELOW ? 2 : 1) - (isZoomed ? SLIDER : 0)),
    );
  });

  // Where time runs down, the cursor may be out of sight. Only the panel scrolls, so the page stays where it is.
  $effect(() => {
    if (wide || width === 0 || width >= TURNED_BELOW) return;
    void head.seq;
    void tick().then(() => {
      if (!panel) return;
      const [cursor, box] = [
        panel.querySelector('.sheet .cursor')?.getBoundingClientRect(),
        panel.getBoundingClientRect(),
      ];
      if (cursor === undefined || cursor.height > cursor.width) return;
      const place = (cursor.top - box.top) / box.height;
      if (place < 0.3 || place > 0.85) panel.scrollTop += (place - 0.55) * box.height;
    });
  });
</script>

{#snippet tools()}
  <div class="screen-only line-2">
    <DiagramFilter seats={seatsIn(session)} numbers={numbersIn(index.drawing)} bind:filter />
    <ExportMenu {...game} name={name === '' ? index.header.id : name} {stretch} {filter} />
  </div>
{/snippet}

<div class="panel" bind:this={panel} bind:clientHeight={height}>
  <div class="stack-2" bind:clientWidth={width}>
    <Diagram
      {...game}
      folded={index.drawing}
      cursor={head.moment}
      seq={head.seq}
      scrubbing={head.dragged}
      {least}
      across={wide}
      {filter}
      bind:stretch
      tools={wide ? tools : null}
      onpick={(seq) => head.go(seq)}
    />
    {#if !wide}{@render tools()}{/if}
  </div>
</div>

<style>
  .panel {
    position: relative;
    height: 100%;
    overflow-y: auto;
    background: var(--raised);
  }
  .panel > div {
    grid-template-columns: minmax(0, 1fr);
    margin: var(--s-1) var(--s-3);
    font-size: var(--text-1);
  }
</style>
