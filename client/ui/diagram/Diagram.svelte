<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { timeAfter, timeOf } from '../../../shared/engine/diagram/time-scale.ts';
  import { EVERYTHING, type Filter } from '../../../shared/engine/diagram/filter.ts';
  import { along } from '../../../shared/engine/diagram/geometry.ts';
  import { pictureOf, sheetOf, TURNED_BELOW, unitsFor } from '../../../shared/engine/diagram/picture.ts';
  import type { SpaceTime } from '../../../shared/engine/diagram/space-time.ts';
  import { binarySearch } from '../../../shared/engine/diagram/binary-search.ts';
  import {
    IN_VIEW,
    panned,
    showing,
    wholeOf,
    wholeSoFar,
    within,
    zoomed,
    type Viewport,
  } from '../../../shared/engine/diagram/viewport.ts';
  import type { Setting } from '../../../shared/engine/game/header.ts';
  import type { JudgedEvent } from '../../../shared/engine/game/verdict.ts';
  import { keyOf } from '../../platform/browser/keyboard.ts';
  import { inOwnFrame } from '../../platform/browser/frame-queue.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Soon from '../parts/Soon.svelte';
  import { eventWords, formatGameTime, seatingTime } from '../words/events.ts';
  import { castHere } from '../parts/cast.ts';
  import { viewerProtocol } from '../../protocol.ts';
  import { diagramOf } from './diagram-part.ts';
  import { Drawing } from './drawing.ts';
  import { gestures } from './gestures.ts';
  import { itemNear, itemsOf } from './items.ts';
  import LaneHeads from './LaneHeads.svelte';
  import PictureShapes from './PictureShapes.svelte';
  import { pictureWords, summaryWords } from './picture-words.ts';
  import Spots from './Spots.svelte';

  interface Props {
    setting: Setting;
    session: string;
    /** Append-only. */
    seen: readonly JudgedEvent[];
    /** All of `seen`, from a caller that has folded it already. */
    folded?: SpaceTime;
    /** Game time at the end of the diagram. In a replay it is always the game's end, so nothing is redrawn. */
    now: number;
    /** The cursor's game time. Everything after it is pale. */
    cursor?: number | null;
    /** The event at the cursor. It distinguishes events with the same game time. */
    seq?: number | null;
    /** The cursor is moving. Parts that come into view are drawn roughly until it stops. */
    scrubbing?: boolean;
    /** The viewport, in drawn time. Null while the diagram follows the game. */
    stretch?: Viewport | null;
    /** The picture's least length in units while time runs across. A longer picture is drawn smaller and lower. */
    least?: number;
    /** Time runs across even in a narrow picture. */
    across?: boolean;
    filter?: Filter;
    /** Shown in the heading's place. Null leaves that place empty. */
    tools?: Snippet | null;
    /** Called with the event of a letter or mark that the user picked. */
    onpick?: (seq: number) => void;
  }
  let {
    setting,
    session,
    seen,
    folded,
    now,
    cursor = null,
    seq = null,
    scrubbing = false,
    least = 0,
    across = false,
    filter = EVERYTHING,
    tools,
    onpick,
    stretch = $bindable(null),
  }: Props = $props();

  const LISTED = 60;

  const id = $props.id();
  const protocol = viewerProtocol();
  const here = castHere();
  const drawing = new Drawing(protocol);
  let width = $state(0);
  let svg = $state<SVGSVGElement | null>(null);
  /** True once a moving cursor has left the part that was drawn with labels. */
  let rough = $state(false);
  /** The viewport's length while the diagram follows the game. */
  let followed = $state(IN_VIEW);

  const part = $derived(diagramOf(protocol, here.names));
  const turned = $derived(!across && width > 0 && width < TURNED_BELOW);
  // The fold mutates its state, so Svelte sees no change. Values that depend on it must be read here.
  const drawn = $derived.by(() => {
    const state = folded ?? drawing.upTo(session, setting, seen);
    return { state, total: timeOf(state, now), words: summaryWords(part, state) };
  });
  const total = $derived(drawn.total);
  const live = $derived(cursor === null && seq === null);
  const whole = $derived(live ? wholeSoFar(total) : wholeOf(total));
  const shown = $derived(within(stretch ?? { start: live ? total - followed : 0, length: followed }, whole));
  const size = $derived(turned ? { breadth: width } : { units: unitsFor(width, least) });
  const look = $derived({ moment: now, viewport: shown, turned, filter, rough, ...size });
  const sheet = $derived(sheetOf(drawn.state, look));
  const picture = $derived(pictureOf(drawn.state, look, pictureWords(part)));
  // It is laid out one frame before it is drawn.
  $effect.pre(() => inOwnFrame(() => void picture));
  const items = $derived(itemsOf(part, picture));

  const looked = $derived.by(() => {
    if (cursor === null && seq === null) return null;
    // Between this event and the next one.
    if (seq !== null) return { seq, time: timeAfter(drawn.state, seq, cursor ?? 0) };
    const { moments } = drawn.state;
    const time = timeOf(drawn.state, cursor ?? 0);
    return { seq: moments[binarySearch(moments, (each) => each.time > time) - 1]?.seq ?? 0, time };
  });
  const cursorAt = $derived(looked === null ? null : { seq: looked.seq, place: along(sheet.frame, looked.time) });
  /** A line across all lanes. */
  const cursorLine = $derived.by(() => {
    if (cursorAt === null || cursorAt.place < sheet.edge) return null;
    return turned ? `M0 ${cursorAt.place}H${sheet.width}` : `M${cursorAt.place} 0V${sheet.height}`;
  });

  // The viewport follows the cursor when the cursor leaves it.
  $effect(() => {
    if (looked === null) return;
    const { time } = looked;
    untrack(() => {
      const before = stretch ?? within({ start: 0, length: followed }, whole);
      const after = showing(before, time, whole);
      if (after === stretch) return;
      if (scrubbing && after !== before) rough = true;
      stretch = after;
    });
  });
  $effect(() => {
    if (!scrubbing) rough = false;
  });

  const listed = $derived.by(() => {
    if (rough) return [];
    const { moments, posted } = drawn.state;
    const from = binarySearch(moments, ({ time }) => time >= shown.start);
    const to = binarySearch(moments, ({ time }) => time > shown.start + shown.length);
    const find = (letter: string) => posted.get(letter)?.letter ?? null;
    const seating = seatingTime(seen);
    return seen.slice(Math.max(from, to - LISTED), to).flatMap(({ event }) => {
      const words = eventWords(part.words, event, find, seating);
      return words === null
        ? []
        : [{ key: `${event.seq} ${event.type}`, words: `${formatGameTime(event.at)} ${words}` }];
    });
  });

  const atStart = $derived(shown.start <= 0);
  const atEnd = $derived(shown.start + shown.length >= whole.length);

  function show(next: Viewport): void {
    // Panning to the end of a live game makes the diagram follow it again.
    if (live && next.start + next.length >= whole.length) {
      followed = next.length;
      stretch = null;
    } else stretch = next;
  }

  function pan(by: number): void {
    show(panned(shown, by, whole));
  }

  /** Zooms around the cursor if it is in view, else around the middle. A followed game keeps its end in view. */
  function zoom(factor: number, around?: number): void {
    const { start, length } = shown;
    const inView = looked !== null && looked.time >= start && looked.time <= start + length;
    const middle = stretch === null && live ? start + length : inView ? looked.time : start + length / 2;
    show(zoomed(shown, factor, around ?? middle, whole));
  }

  function showAll(): void {
    if (live) {
      followed = Infinity;
      stretch = null;
    } else stretch = whole;
  }

  /** Units of the picture for a pixel of the page. */
  const perPixel = () => {
    const { width: pixels = 0 } = svg?.getBoundingClientRect() ?? {};
    return pixels > 0 ? sheet.width / pixels : 1;
  };

  const hands = gestures({
    pan: (pixels) => pan((-pixels * perPixel()) / sheet.frame.scale),
    zoom: (factor, around) => {
      const { start, scale, from } = sheet.frame;
      zoom(factor, from + (around * perPixel() - start) / scale);
    },
    turned: () => turned,
  });

  const KEYS: Readonly<Record<string, () => void>> = {
    '+': () => zoom(1 / 1.5),
    '=': () => zoom(1 / 1.5),
    '-': () => zoom(1.5),
    '0': showAll,
    PageUp: () => pan(-shown.length * 0.8),
    PageDown: () => pan(shown.length * 0.8),
    ArrowLeft: () => pan(-shown.length * 0.2),
    ArrowRight: () => pan(shown.length * 0.2),
  };

  /** Handles keys anywhere in the figure. Controls with their own keys keep them. */
  function keys(node: Element): () => void {
    const press = (event: Event) => {
      if (!(event instanceof KeyboardEvent) || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.target instanceof HTMLInputElement && !['+', '=', '-', '0'].includes(keyOf(event))) return;
      const act = KEYS[keyOf(event)];
      if (act === undefined) return;
      event.preventDefault();
      act();
    };
    node.addEventListener('keydown', press);
    return () => node.removeEventListener('keydown', press);
  }

  const REACH = 12;

  /** Picks the clicked item, or the nearest one. */
  function pick(event: MouseEvent): void {
    if (onpick === undefined || !(event.target instanceof Element)) return;
    const hit = event.target.closest('[data-seq]')?.getAttribute('data-seq');
    if (hit !== null && hit !== undefined) return onpick(Number(hit));
    const box = svg?.getBoundingClientRect();
    if (box === undefined) return;
    const [x, y] = [(event.clientX - box.left) * perPixel(), (event.clientY - box.top) * perPixel()];
    const near = itemNear(items, { x, y }, REACH);
    if (near !== null) onpick(near.seq);
  }

  function picks(node: Element): () => void {
    const click = (event: Event) => {
      if (event instanceof MouseEvent) pick(event);
    };
    node.addEventListener('click', click);
    return () => node.removeEventListener('click', click);
  }

  function turnpage(forward: boolean): boolean {
    if (forward ? atEnd : atStart) return false;
    pan(shown.length * (forward ? 0.8 : -0.8));
    return true;
  }
</script>

<figure class="diagram stack-2" bind:clientWidth={width} aria-labelledby="{id}-title" {@attach keys}>
  <figcaption class="line-2">
    <h2 class={tools === undefined ? 'heading-4' : 'hidden'} id="{id}-title">{m.diagram_title()}</h2>
    {@render tools?.()}
    <span class="moves line-2">
      <button
        class="button sign"
        aria-label={m.diagram_earlier()}
        disabled={atStart}
        onclick={() => pan(-shown.length / 2)}
      >
        <span aria-hidden="true">{turned ? '↑' : '←'}</span>
      </button>
      <button class="button sign" aria-label={m.diagram_later()} disabled={atEnd} onclick={() => pan(shown.length / 2)}>
        <span aria-hidden="true">{turned ? '↓' : '→'}</span>
      </button>
      <button
        class="button sign"
        aria-label={m.diagram_farther()}
        disabled={shown.length >= whole.length}
        onclick={() => zoom(1.5)}
      >
        <span aria-hidden="true">−</span>
      </button>
      <button class="button sign" aria-label={m.diagram_closer()} onclick={() => zoom(1 / 1.5)}>
        <span aria-hidden="true">+</span>
      </button>
      <button class="button" disabled={shown.length >= whole.length} onclick={showAll}>{m.diagram_whole()}</button>
      {#if live}
        <button class="button" disabled={stretch === null} onclick={() => (stretch = null)}>{m.diagram_now()}</button>
      {/if}
    </span>
  </figcaption>

  <div class="drawn">
    {#if turned}
      <svg
        class="heads space-time screen-only"
        viewBox="0 0 {sheet.width} {sheet.edge}"
        style:margin-bottom="{(-100 * sheet.edge) / sheet.width}%"
        aria-hidden="true"
      >
        <Soon><LaneHeads cast={part.words.cast} {picture} /></Soon>
      </svg>
    {/if}
    <div class="sheet scrolls" class:turned>
      <svg
        bind:this={svg}
        viewBox="0 0 {sheet.width} {sheet.height}"
        class:pickable={onpick !== undefined}
        role="group"
        aria-label={m.diagram_title()}
        aria-describedby="{id}-words {id}-keys"
        {@attach hands}
        {@attach picks}
      >
        <desc id="{id}-words">{drawn.words}</desc>
        <Soon><PictureShapes {part} {picture} cursor={cursorAt} heads={!turned} gradual /></Soon>
        {#if cursorLine !== null}<path class="cursor" d={cursorLine} />{/if}
        <Soon>
          {#if !scrubbing}<Spots {items} from={looked?.seq ?? 0} {onpick} {turnpage} />{/if}
        </Soon>
      </svg>
    </div>
  </div>
  {#if shown.length < whole.length}
    <input
      type="range"
      aria-label={m.diagram_place()}
      aria-valuetext={m.diagram_place_value({
        from: formatGameTime(shown.start),
        to: formatGameTime(shown.start + shown.length),
        all: formatGameTime(whole.length),
      })}
      min="0"
      max={whole.length - shown.length}
      step={shown.length / 20}
      value={shown.start}
      oninput={({ currentTarget }) => show(within({ start: currentTarget.valueAsNumber, length: shown.length }, whole))}
    />
  {/if}
  <p class="hidden" id="{id}-keys">{m.diagram_keys()}</p>

  <Soon>
    <section class="hidden" aria-label={m.diagram_events()}>
      <ol>
        {#each listed as { key, words } (key)}<li>{words}</li>{/each}
      </ol>
    </section>
  </Soon>
</figure>

<style>
  .moves {
    margin-left: auto;
  }
  .sign {
    min-width: var(--touch);
    padding: 0;
    font-size: var(--text-4);
  }
  .button:disabled {
    opacity: 0.45;
    cursor: default;
  }
  .drawn {
    min-width: 0;
  }
  /* The names of the lanes stay in sight. */
  .heads {
    position: sticky;
    top: 0;
    display: block;
    width: 100%;
    background: var(--raised);
    pointer-events: none;
  }
  .sheet > svg {
    display: block;
    width: 100%;
    height: auto;
    /* A swipe along the time axis pans the diagram. A swipe across it scrolls the page. */
    touch-action: pan-y;
    user-select: none;
  }
  /* When time runs down, a vertical swipe could pan or scroll. Scrolling the page has priority. */
  .turned > svg {
    touch-action: pan-x pan-y;
  }
  .pickable :global([data-seq]) {
    cursor: pointer;
  }
  .cursor {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.6;
    pointer-events: none;
  }
  input[type='range'] {
    width: 100%;
    min-height: var(--touch);
    margin: 0;
    accent-color: var(--action);
  }
</style>
