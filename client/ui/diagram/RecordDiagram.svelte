<script lang="ts">
  import { untrack } from 'svelte';
  import { EMPTY_FILTER, type Filter } from '#shared/engine/diagram/filter.ts';
  import { positionOnAxis } from '#shared/engine/diagram/geometry.ts';
  import { pictureOf, VERTICAL_BELOW_PX, unitsForWidth } from '#shared/engine/diagram/picture.ts';
  import { timeOfSeq } from '#shared/engine/diagram/time-scale.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import { m } from '#messages';
  import { viewerProtocol } from '../../protocol.ts';
  import type { Names } from '../words/named-cast.ts';
  import { diagramPartOf } from './diagram-part.ts';
  import PictureShapes from './PictureShapes.svelte';
  import { pictureWords, summaryWords } from './picture-words.ts';

  /** The whole of a game, as a picture without controls. */
  interface Props {
    index: SessionIndex;
    /** Puts a cursor on this event. Everything after it is pale. */
    seq?: number | null;
    names?: Names;
    filter?: Filter;
    /** Time runs across even in a narrow picture. */
    across?: boolean;
  }
  let { index, seq = null, names, filter = EMPTY_FILTER, across = false }: Props = $props();

  // When time runs down: drawn milliseconds per unit, and the limits of the time axis in units.
  const PER_UNIT = 38;
  const SHORTEST = 620;
  const LONGEST = 1000;
  /** Drawn milliseconds after the last event, for its labels and for whatever is still going on. */
  const AFTER = 3000;

  const id = $props.id();
  const protocol = viewerProtocol();
  const part = $derived(diagramPartOf(protocol, names));
  let width = $state(0);
  let svg = $state<SVGSVGElement>();

  // Scroll the cursor into view when it moves, but not when the page opens.
  let before = untrack(() => seq);
  $effect(() => {
    if (seq !== before) svg?.querySelector('.cursor')?.scrollIntoView({ block: 'nearest' });
    before = seq;
  });

  const picture = $derived.by(() => {
    const { drawing } = index;
    const length = drawing.time + AFTER;
    const turned = !across && width > 0 && width < VERTICAL_BELOW_PX;
    const units = turned ? Math.min(LONGEST, Math.max(SHORTEST, length / PER_UNIT)) : unitsForWidth(width);
    const look = { moment: drawing.at + AFTER, viewport: { start: 0, length }, turned, units, breadth: width, filter };
    return pictureOf(drawing, look, pictureWords(part));
  });
  const cursor = $derived(
    seq === null ? null : { seq, offset: positionOnAxis(picture.frame, timeOfSeq(index.drawing, seq)) },
  );
</script>

<div bind:clientWidth={width}>
  <svg
    bind:this={svg}
    viewBox="0 0 {picture.width} {picture.height}"
    role="group"
    aria-label={m.diagram_title()}
    aria-describedby={id}
  >
    <desc {id}>{summaryWords(part, index.drawing)}</desc>
    <PictureShapes {part} {picture} {cursor} />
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
  svg :global(.cursor) {
    /* The player's caption and controls cover the bottom of the screen. */
    scroll-margin: 6rem 0 15rem;
  }
</style>
