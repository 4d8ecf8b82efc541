<script lang="ts">
  import { viewportBefore } from '../../../shared/engine/diagram/projector.ts';
  import { along } from '../../../shared/engine/diagram/geometry.ts';
  import { pictureOf, TURNED_BELOW, unitsIn } from '../../../shared/engine/diagram/picture.ts';
  import { timeOf } from '../../../shared/engine/diagram/time-scale.ts';
  import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
  import { countUpTo } from '../../../shared/engine/replay/value-timeline.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import { viewerProtocol } from '../../protocol.ts';
  import { diagramOf } from './diagram-part.ts';
  import { Drawing } from './drawing.ts';
  import PictureShapes from './PictureShapes.svelte';
  import { pictureWords, summaryWords } from './picture-words.ts';

  /** A diagram of the events that led to a moment, sized to fill its container. It omits later events. */
  interface Props {
    index: SessionIndex;
    seq: number;
    /** Game time. */
    moment: number;
  }
  let { index, seq, moment }: Props = $props();

  /** The aspect ratio that is used until the container is measured. */
  const USUAL = 2.5;
  /** In a narrower picture, the lanes' names would leave little room for the letters. */
  const NARROWEST = 1.9;

  const id = $props.id();
  const protocol = viewerProtocol();
  const here = castHere();
  const drawing = new Drawing(protocol);
  let width = $state(0);
  let height = $state(0);

  const part = $derived(diagramOf(protocol, here.names));
  const drawn = $derived.by(() => {
    const { header, seen, seqs } = index;
    const state = drawing.upTo(header.id, header, seen.slice(0, countUpTo(seqs, seq)));
    const turned = width > 0 && width < TURNED_BELOW;
    const units = unitsIn(height);
    const aspect = height > 0 ? width / height : USUAL;
    const look = turned
      ? { turned, viewport: viewportBefore(state, moment, units), units, breadth: width }
      : { turned, viewport: viewportBefore(state, moment), projectorAspect: Math.max(NARROWEST, aspect) };
    const picture = pictureOf(state, { ...look, moment }, pictureWords(part));
    const place = along(picture.frame, timeOf(state, moment));
    return { picture, cursor: { seq, place }, words: summaryWords(part, state) };
  });
</script>

<div bind:clientWidth={width} bind:clientHeight={height}>
  <svg
    viewBox="0 0 {drawn.picture.width} {drawn.picture.height}"
    role="group"
    aria-label={m.diagram_title()}
    aria-describedby="{id}-words"
  >
    <desc id="{id}-words">{drawn.words}</desc>
    <PictureShapes {part} picture={drawn.picture} cursor={drawn.cursor} />
  </svg>
</div>

<style>
  div {
    flex: 1;
    min-height: 0;
  }
  svg {
    display: block;
    width: 100%;
    height: 100%;
  }
</style>
