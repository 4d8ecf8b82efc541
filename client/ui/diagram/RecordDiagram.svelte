<script lang="ts">
  import { untrack } from 'svelte';
  import { along } from '../../../shared/engine/diagram/geometry.ts';
  import { pictureOf, TURNED_BELOW, unitsFor } from '../../../shared/engine/diagram/picture.ts';
  import { timeOfSeq } from '../../../shared/engine/diagram/time-scale.ts';
  import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { viewerProtocol } from '../../protocol.ts';
  import { diagramOf } from './diagram-part.ts';
  import PictureShapes from './PictureShapes.svelte';
  import { pictureWords, summaryWords } from './picture-words.ts';

  /** The whole of a short game, as a picture without controls. */
  interface Props {
    index: SessionIndex;
    /** Puts a cursor on this event. Everything after it is pale. */
    seq?: number | null;
  }
  let { index, seq = null }: Props = $props();

  /** When time runs down: drawn milliseconds per unit, and the limits of the time axis in units. */
  const [PER_UNIT, SHORTEST, LONGEST] = [38, 620, 1000];
  /** Drawn milliseconds after the last event, for its labels and for whatever is still going on. */
  const AFTER = 3000;

  const id = $props.id();
  const part = diagramOf(viewerProtocol());
  let width = $state(0);
  let line = $state<SVGPathElement>();

  // A step brings the cursor into view, but opening the page doesn't.
  let before = untrack(() => seq);
  $effect(() => {
    if (seq !== before) line?.scrollIntoView({ block: 'nearest' });
    before = seq;
  });

  const picture = $derived.by(() => {
    const { drawing } = index;
    const length = drawing.time + AFTER;
    const turned = width > 0 && width < TURNED_BELOW;
    const units = turned ? Math.min(LONGEST, Math.max(SHORTEST, length / PER_UNIT)) : unitsFor(width);
    const look = { moment: drawing.at + AFTER, viewport: { start: 0, length }, turned, units, breadth: width };
    return pictureOf(drawing, look, pictureWords(part));
  });
  const cursor = $derived(seq === null ? null : { seq, place: along(picture.frame, timeOfSeq(index.drawing, seq)) });
</script>

<div bind:clientWidth={width}>
  <svg viewBox="0 0 {picture.width} {picture.height}" role="group" aria-label={m.diagram_title()} aria-describedby={id}>
    <desc {id}>{summaryWords(part, index.drawing)}</desc>
    <PictureShapes {part} {picture} {cursor} />
    {#if cursor !== null}
      <path
        bind:this={line}
        class="cursor"
        d={picture.turned ? `M0 ${cursor.place}H${picture.width}` : `M${cursor.place} 0V${picture.height}`}
      />
    {/if}
  </svg>
</div>

<style>
  div {
    min-width: 0;
  }
  svg {
    display: block;
    width: 100%;
    height: auto;
  }
  .cursor {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.6;
    /* The player's caption and controls cover the bottom of the screen. */
    scroll-margin: 6rem 0 15rem;
  }
</style>
