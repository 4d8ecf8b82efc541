<script lang="ts">
  import { untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { binarySearch } from '#shared/engine/diagram/binary-search.ts';
  import { EMPTY_FILTER, type Filter } from '#shared/engine/diagram/filter.ts';
  import { pictureOf, pictureLayoutOf } from '#shared/engine/diagram/picture.ts';
  import { layOutInRows, rowPictureOptions, MS_PER_UNIT, playheadTime } from '#shared/engine/diagram/rows.ts';
  import { wholeViewport, clampViewport, type Viewport } from '#shared/engine/diagram/viewport.ts';
  import type { Setting } from '#shared/engine/game/header.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import { m } from '#messages';
  import { viewerProtocol } from '../../protocol.ts';
  import { useCast } from '../parts/cast.ts';
  import { diagramPartOf } from './diagram-part.ts';
  import { diagramItemsOf, picksItems } from './items.ts';
  import LaneHeads from './LaneHeads.svelte';
  import PictureShapes from './PictureShapes.svelte';
  import { pictureWords, summaryWords } from './picture-words.ts';
  import Spots from './Spots.svelte';

  /** A game, with time running down. It fills its container, scrolls inside it, and follows the playhead. */
  interface Props {
    index: Pick<SessionIndex, 'drawing' | 'seen'> & { readonly header: Setting };
    /** The playhead's event and game time. Everything after it is pale. A running game has none, and its end is followed. */
    seq?: number;
    moment?: number;
    /** The playhead is being dragged. Parts that come into view are drawn roughly until it stops. */
    scrubbing?: boolean;
    /** For an audience: nothing after the playhead is drawn. */
    veiled?: boolean;
    filter?: Filter;
    onpick?: (seq: number) => void;
  }
  let {
    index,
    seq = Infinity,
    moment = 0,
    scrubbing = false,
    veiled = false,
    filter = EMPTY_FILTER,
    onpick,
  }: Props = $props();

  // Lengths in drawing units. A game up to `SHORT` is drawn whole. A longer one is drawn in pages around the visible part.
  const SHORT = 4000;
  const PAGE = 700;
  const ROUGH_PAGE = 20;
  /** Pixels per unit. The picture grows in a box wider than `from`. At `least`, it scrolls sideways instead of shrinking. */
  const ZOOM = { least: 0.72, most: 1.25, from: 560 };
  /** With future events hidden, the zoom may exceed `ZOOM.most`, as long as this many units of time stay in view. */
  const AUDIENCE_SEES = 600;
  /** As fractions of the visible height: the range in which the playhead may move, and where it is scrolled to on leaving it. */
  const FOLLOW = { from: 0.15, to: 0.85, rest: 0.5 };
  /** A reader who has scrolled further than this many pixels from a running game's end isn't scrolled back automatically. */
  const NEAR_END = 40;

  const id = $props.id();
  const protocol = viewerProtocol();
  const here = useCast();
  let box = $state<HTMLElement>();
  /** Rendered only once the box is measured, so that it has its real height when the box first scrolls. */
  let content = $state<HTMLElement>();
  let width = $state<number>();
  let height = $state(0);
  /** How far the box is scrolled, in units. */
  let top = $state(0);
  let left = $state(0);
  /** Nothing is drawn until the box is measured and scrolled, which happens before the first paint. */
  let placed = $state(false);
  let rough = $state(false);
  let isAtEnd = true;
  /** The zoom at which `top` was last in step with the scroll position. */
  let followedZoom = 0;

  const isLive = $derived(seq === Infinity);
  const part = $derived(diagramPartOf(protocol, here.names));
  const seen = $derived(veiled ? index.seen.filter(({ event }) => event.seq <= seq) : index.seen);
  const rows = $derived(layOutInRows(index.drawing, index.header, seen));
  const most = $derived(Math.max(ZOOM.most, veiled ? height / AUDIENCE_SEES : 0));
  const breadth = $derived(Math.max(Math.min(width ?? 0, ZOOM.from), (width ?? 0) / most));
  const sheet = $derived(pictureLayoutOf(rows, rowPictureOptions(rows, breadth, 0, rows.time / MS_PER_UNIT)));
  const zoom = $derived(Math.max(ZOOM.least, (width ?? 0) / sheet.width));
  const visible = $derived(height / zoom);
  /** The lanes of a short game run on to the bottom of the box. */
  const spare = $derived(Math.max(0, visible - sheet.height));
  const total = $derived(rows.time / MS_PER_UNIT + spare);

  const page = $derived(rough ? ROUGH_PAGE : PAGE);
  const from = $derived(total <= SHORT ? 0 : Math.max(0, Math.floor(top / page) - 1) * page);
  const length = $derived(total <= SHORT ? total : Math.min(total - from, visible + 3 * page));
  const look = $derived({ ...rowPictureOptions(rows, breadth, from, length), filter });
  const picture = $derived(pictureOf(rows, rough ? { ...look, detail: 'least' } : look, pictureWords(part)));
  const items = $derived(diagramItemsOf(part, picture));
  const sight = $derived({
    x: left,
    y: top - from + sheet.edge,
    width: (width ?? 0) / zoom + 1,
    height: visible - sheet.edge,
  });
  const playhead = $derived(sheet.frame.start + playheadTime(rows, seq, moment) / MS_PER_UNIT);

  $effect(() => {
    if (!content) return;
    void [seq, playhead, visible];
    untrack(follow);
  });
  $effect(() => {
    if (!scrubbing) rough = false;
  });

  function follow(): void {
    // A resized box keeps its scroll position in pixels, which at the new zoom is another place in the game, so restore it.
    if (zoom !== followedZoom) jump(top);
    followedZoom = zoom;
    const room = visible - sheet.edge;
    const where = (playhead - top - sheet.edge) / room;
    if (isLive) {
      if (isAtEnd) jump(Infinity);
    } else if (!placed || where < (scrubbing ? 0 : FOLLOW.from) || where > (scrubbing ? 1 : FOLLOW.to)) {
      // During a drag, put the playhead at the opposite edge, so that it can cross the whole box before the next jump.
      const rest = !scrubbing ? FOLLOW.rest : where > FOLLOW.to ? FOLLOW.from : FOLLOW.to;
      const goal = playhead - sheet.edge - room * rest;
      const glides = placed && room > 0 && !scrubbing && Math.abs(goal - top) < PAGE && !prefersReducedMotion.current;
      const before = from;
      if (glides) box?.scrollTo({ top: goal * zoom, behavior: 'smooth' });
      else jump(goal);
      if (scrubbing && from !== before) rough = true;
    }
    placed = true;
  }

  function jump(goal: number): void {
    top = Math.max(0, Math.min(goal, sheet.height - visible));
    if (box) box.scrollTop = top * zoom;
  }

  function turnpage(forward: boolean): boolean {
    if (forward ? from + length >= total : from === 0) return false;
    jump(forward ? from + length : from);
    return true;
  }

  /** The visible events, in the drawn time of `index.drawing`. */
  export function inView(): Viewport {
    const { moments, time: end } = index.drawing;
    const timeAt = (offset: number): number =>
      moments[binarySearch(rows.moments, ({ time }) => sheet.frame.start + time / MS_PER_UNIT >= offset)]?.time ?? end;
    const start = timeAt(top + sheet.edge);
    return clampViewport({ start, length: timeAt(top + visible) - start }, wholeViewport(end));
  }
</script>

<figure
  class="diagram"
  style:scroll-padding-top="{sheet.edge * zoom}px"
  bind:this={box}
  bind:clientWidth={width}
  bind:clientHeight={height}
  onscroll={({ currentTarget: { scrollTop, scrollLeft, scrollHeight, clientHeight } }) => {
    left = scrollLeft / zoom;
    if (!rough) top = scrollTop / zoom;
    isAtEnd = scrollHeight - clientHeight - scrollTop < NEAR_END;
  }}
>
  {#if width !== undefined}
    <div
      class="sheet"
      bind:this={content}
      style:min-width="{sheet.width * ZOOM.least}px"
      style:height="{(sheet.height + spare) * zoom}px"
    >
      {#if placed}
        <svg
          class={['rows', { picks: onpick }]}
          style:top="{from * zoom}px"
          viewBox="0 0 {picture.width} {picture.height}"
          role="group"
          aria-label={m.diagram_title()}
          aria-describedby={id}
          {@attach onpick && picksItems(() => items, onpick)}
        >
          <desc {id}>{summaryWords(part, rows)}</desc>
          <PictureShapes
            {part}
            {picture}
            cursor={!isLive && !veiled && rows.posted.size > 0 ? { seq, offset: playhead - from } : null}
            heads={false}
            {sight}
          />
          {#if !scrubbing}<Spots {items} from={seq} {onpick} {turnpage} />{/if}
        </svg>
        <svg class="heads space-time" viewBox="0 0 {sheet.width} {sheet.edge}" aria-hidden="true">
          <LaneHeads cast={part.words.cast} picture={{ ...sheet, turned: true }} />
        </svg>
      {/if}
    </div>
  {/if}
</figure>

<style>
  figure {
    height: 100%;
    /* Always show the vertical scroll bar. One that came and went would change the width, and with it the height. */
    overflow: auto scroll;
    overflow-anchor: none;
    scrollbar-width: thin;
    background: var(--raised);
    contain: strict;
  }
  .sheet {
    position: relative;
    overflow: clip;
  }
  svg {
    display: block;
    width: 100%;
    user-select: none;
  }
  .rows {
    position: absolute;
  }
  .picks :global([data-seq]) {
    cursor: pointer;
  }
  .heads {
    position: sticky;
    top: 0;
    border-bottom: 1px solid var(--edge);
    background: var(--raised);
  }
</style>
