<script lang="ts">
  import { tick } from 'svelte';
  import { EVERYTHING, numbersIn, type Filter } from '../../shared/diagram/filter.ts';
  import { sheetOf, TURNED_BELOW } from '../../shared/diagram/picture.ts';
  import { timeAfter } from '../../shared/diagram/time-scale.ts';
  import { wholeOf, type Viewport } from '../../shared/diagram/viewport.ts';
  import Diagram from '../diagram/Diagram.svelte';
  import DiagramFilter from '../diagram/DiagramFilter.svelte';
  import ExportMenu from '../diagram/ExportMenu.svelte';
  import Soon from '../parts/Soon.svelte';
  import { viewerProtocol } from '../protocol.ts';
  import { seatsIn, type FullSession } from './open-session.ts';
  import { followsPlan } from './plan-game.ts';
  import type { Playhead } from './playhead.svelte.ts';
  import { scaleFor } from './scale.ts';

  /** A replay's space-time diagram, with its filter and export. It scrolls inside its container. */
  interface Props {
    session: FullSession;
    head: Playhead;
    /** The name of an exported picture. */
    name: string;
    /** It starts zoomed out to the entire game. */
    entire: boolean;
  }
  let { session, head, name, entire }: Props = $props();

  const { index } = $derived(session);
  const Bars = viewerProtocol().replay?.Bars;
  const game = $derived({ setting: index.header, session: index.header.id, seen: index.seen, now: head.ends });

  let panel = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  let filter = $state.raw<Filter>(EVERYTHING);
  // svelte-ignore state_referenced_locally (from then on, the reader zooms)
  let stretch = $state.raw<Viewport | null>(entire ? { start: 0, length: Number.MAX_SAFE_INTEGER } : null);

  /** The pixels that the diagram's own buttons need, and the least that its picture gets. */
  const [BUTTONS, LOWEST] = [72, 380];
  /** The length at which the picture, scaled to the panel's width, fits its height. */
  const least = $derived.by(() => {
    const sheet = sheetOf(index.drawing, { moment: head.ends, viewport: wholeOf(index.drawing.time), turned: false });
    return Math.ceil((width * sheet.height) / Math.max(LOWEST, height - BUTTONS));
  });

  // Where time runs down, the cursor may be out of sight. Only the panel scrolls, so the page stays where it is.
  $effect(() => {
    if (width === 0 || width >= TURNED_BELOW) return;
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

<div class="panel" bind:this={panel} bind:clientHeight={height}>
  <div class="stack-2" bind:clientWidth={width}>
    <Diagram
      {...game}
      folded={index.drawing}
      cursor={head.moment}
      seq={head.seq}
      scrubbing={head.dragged}
      {least}
      {filter}
      bind:stretch
      onpick={(seq) => head.go(seq)}
    />
    <Soon>
      {#if Bars !== undefined && !followsPlan(session.protocol.outline, index.header)}<Bars
          {index}
          scale={scaleFor(width, index.drawing.time, least)}
          place={timeAfter(index.drawing, head.seq, head.moment)}
        />{/if}
      <div class="screen-only wrap-2-4 tools">
        <DiagramFilter seats={seatsIn(session)} numbers={numbersIn(index.drawing)} bind:filter />
        <ExportMenu {...game} name={name === '' ? index.header.id : name} {stretch} {filter} />
      </div>
    </Soon>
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
    margin: var(--s-2) var(--s-3);
  }
  .tools {
    align-items: end;
    justify-content: space-between;
  }
</style>
