<script lang="ts">
  import { timeOf } from '../../../shared/engine/diagram/time-scale.ts';
  import { pictureOf, sheetOf, TURNED_BELOW, unitsFor } from '../../../shared/engine/diagram/picture.ts';
  import { binarySearch } from '../../../shared/engine/diagram/binary-search.ts';
  import {
    IN_VIEW,
    panned,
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
  import { itemsOf } from './items.ts';
  import LaneHeads from './LaneHeads.svelte';
  import PictureShapes from './PictureShapes.svelte';
  import { pictureWords, summaryWords } from './picture-words.ts';
  import Spots from './Spots.svelte';

  /** A running game's diagram. It follows the game until the reader pans away. */
  interface Props {
    setting: Setting;
    session: string;
    /** Append-only. */
    seen: readonly JudgedEvent[];
    /** Game time at the end of the diagram. */
    now: number;
  }
  let { setting, session, seen, now }: Props = $props();

  const LISTED = 60;

  const id = $props.id();
  const protocol = viewerProtocol();
  const here = castHere();
  const drawing = new Drawing(protocol);
  let width = $state(0);
  let svg = $state<SVGSVGElement | null>(null);
  /** The viewport, in drawn time. Null while the diagram follows the game. */
  let stretch = $state.raw<Viewport | null>(null);
  /** The viewport's length while the diagram follows the game. */
  let followed = $state(IN_VIEW);

  const part = $derived(diagramOf(protocol, here.names));
  const turned = $derived(width > 0 && width < TURNED_BELOW);
  // The fold mutates its state, so Svelte sees no change. Values that depend on it must be read here.
  const drawn = $derived.by(() => {
    const state = drawing.upTo(session, setting, seen);
    return { state, total: timeOf(state, now), words: summaryWords(part, state) };
  });
  const total = $derived(drawn.total);
  const whole = $derived(wholeSoFar(total));
  const shown = $derived(within(stretch ?? { start: total - followed, length: followed }, whole));
  const size = $derived(turned ? { breadth: width } : { units: unitsFor(width) });
  const look = $derived({ moment: now, viewport: shown, turned, ...size });
  const sheet = $derived(sheetOf(drawn.state, look));
  const picture = $derived(pictureOf(drawn.state, look, pictureWords(part)));
  // It is laid out one frame before it is drawn.
  $effect.pre(() => inOwnFrame(() => void picture));
  const items = $derived(itemsOf(part, picture));

  const listed = $derived.by(() => {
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
    if (next.start + next.length >= whole.length) {
      followed = next.length;
      stretch = null;
    } else stretch = next;
  }

  function pan(by: number): void {
    show(panned(shown, by, whole));
  }

  /** Zooms around the middle. A followed game keeps its end in view. */
  function zoom(factor: number, around?: number): void {
    const { start, length } = shown;
    const middle = stretch === null ? start + length : start + length / 2;
    show(zoomed(shown, factor, around ?? middle, whole));
  }

  function showAll(): void {
    followed = Infinity;
    stretch = null;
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

  function turnpage(forward: boolean): boolean {
    if (forward ? atEnd : atStart) return false;
    pan(shown.length * (forward ? 0.8 : -0.8));
    return true;
  }
</script>

<figure class="diagram stack-2" bind:clientWidth={width} aria-labelledby="{id}-title" {@attach keys}>
  <figcaption class="line-2">
    <h2 class="heading-4" id="{id}-title">{m.diagram_title()}</h2>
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
      <button class="button" disabled={stretch === null} onclick={() => (stretch = null)}>{m.diagram_now()}</button>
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
        role="group"
        aria-label={m.diagram_title()}
        aria-describedby="{id}-words {id}-keys"
        {@attach hands}
      >
        <desc id="{id}-words">{drawn.words}</desc>
        <Soon><PictureShapes {part} {picture} heads={!turned} gradual /></Soon>
        <Soon><Spots {items} from={0} {turnpage} /></Soon>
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
  input[type='range'] {
    width: 100%;
    min-height: var(--touch);
    margin: 0;
    accent-color: var(--action);
  }
</style>
