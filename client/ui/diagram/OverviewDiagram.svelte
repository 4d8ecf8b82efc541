<script lang="ts">
  import { EMPTY_FILTER, type Filter } from '#shared/engine/diagram/filter.ts';
  import { positionOnAxis } from '#shared/engine/diagram/geometry.ts';
  import { overviewOf } from '#shared/engine/diagram/overview.ts';
  import { pictureOf } from '#shared/engine/diagram/picture.ts';
  import { playheadTime } from '#shared/engine/diagram/rows.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import { m } from '#messages';
  import { viewerProtocol } from '../../protocol.ts';
  import { useCast } from '../parts/cast.ts';
  import { diagramPartOf } from './diagram-part.ts';
  import { diagramItemsOf, picksItems } from './items.ts';
  import { edgeForNames } from './LaneHeads.svelte';
  import PictureShapes from './PictureShapes.svelte';
  import { pictureWords, summaryWords } from './picture-words.ts';
  import Spots from './Spots.svelte';
  import type { Focus } from '#shared/engine/diagram/picture-labels.ts';

  /** A whole game at once, with a cursor at the playhead. It fills its container, and never scrolls. */
  interface Props {
    index: SessionIndex;
    /** The playhead's event and game time. Everything after it is pale. */
    seq: number;
    moment: number;
    /** Nothing after the playhead is drawn. */
    veiled: boolean;
    filter?: Filter;
    /** A move to explain, instead of a filter. The other seats' letters are pale. */
    focus?: Focus | undefined;
    /** Marks have no numbers, even if there is room for them. */
    isSparse?: boolean;
    onpick: (seq: number) => void;
  }
  let { index, seq, moment, veiled, filter = EMPTY_FILTER, focus, isSparse = false, onpick }: Props = $props();

  const id = $props.id();
  const protocol = viewerProtocol();
  const here = useCast();
  let width = $state<number>();
  let height = $state(0);

  const part = $derived(diagramPartOf(protocol, here.names));
  const seen = $derived(veiled ? index.seen.filter(({ event }) => event.seq <= seq) : index.seen);
  const { rows, options } = $derived(
    overviewOf(index.drawing, index.header, seen, { width: width ?? 0, height }, (turned) =>
      edgeForNames(here.names, turned),
    ),
  );
  const passed = $derived(focus ? { n: null, seat: focus.seat } : filter);
  const picture = $derived(
    pictureOf(rows, { ...options, ...(isSparse && { detail: 'least' }), filter: passed, focus }, pictureWords(part)),
  );
  const items = $derived(diagramItemsOf(part, picture));
  const offset = $derived(positionOnAxis(picture.frame, playheadTime(rows, seq, moment)));
</script>

<figure class="diagram" bind:clientWidth={width} bind:clientHeight={height}>
  {#if width !== undefined}
    <svg
      viewBox="0 0 {picture.width} {picture.height}"
      role="group"
      aria-label={m.diagram_title()}
      aria-describedby={id}
      {@attach picksItems(() => items, onpick)}
    >
      <desc {id}>{summaryWords(part, rows)}</desc>
      <PictureShapes {part} {picture} cursor={!veiled && rows.posted.size > 0 ? { seq, offset } : null} />
      <Spots {items} from={seq} {onpick} turnpage={() => false} />
    </svg>
  {/if}
</figure>

<style>
  figure {
    height: 100%;
    background: var(--raised);
    contain: strict;
  }
  svg {
    display: block;
    width: 100%;
    height: 100%;
    cursor: pointer;
    user-select: none;
  }
</style>
