<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { cross, lozenge, triangle } from '../../shared/diagram/geometry.ts';
  import { timeOfSeq } from '../../shared/diagram/time-scale.ts';
  import { formatGameTime } from '../words/events.ts';
  import { castHere } from '../parts/cast.ts';
  import type { ReplayPart } from './replay-part.ts';
  import { marksOn } from './scrubber-marks.ts';
  import { placeAtX, xOf, type Scale } from './scale.ts';
  import { pointAt, type Mark, type Track } from './track.ts';

  /** A slider over the whole session, with marks at notable moments. The thumb can go anywhere. */
  interface Props {
    part: ReplayPart;
    track: Track;
    scale: Scale;
    /** The seqs of the current event and the last one, and the cursor's position in drawn time. */
    at: number;
    of: number;
    place: number;
    words: string;
    /** The presenter's position. Null if there is no presenter. */
    presenterSeq?: number | null;
    /** Seeks to an event, and optionally to a moment after it. */
    onseek: (seq: number, moment: number | null) => void;
  }
  let { part, track, scale, at, of, place, words, presenterSeq = null, onseek }: Props = $props();

  const cast = castHere();

  const HEIGHT = 76;
  const LINE = 50;
  /** A press within this many pixels of a mark snaps to the mark. */
  const NEAR = 9;
  const APART = 90;
  /** A time label closer than this to the edge would be cut off. */
  const EDGE = 20;

  let slider: HTMLElement;
  /** During a drag: the slider's left edge on the page, and the pointer's position. */
  let left = 0;
  let pointer = 0;
  let frame = 0;

  const marks = $derived(marksOn(track, scale));
  const x = $derived(xOf(scale, place));
  const end = $derived(xOf(scale, track.total));
  const ticks = $derived.by(() => {
    const count = Math.max(1, Math.floor((end - scale.start) / APART));
    return Array.from({ length: count + 1 }, (_, i) => {
      const there = (track.total * i) / count;
      return { x: xOf(scale, there), clock: formatGameTime(pointAt(track, there).moment) };
    });
  });

  function reach(snap: boolean): void {
    const here = pointer - left;
    const near = snap ? marks.find((mark) => Math.abs(mark.x - here) <= NEAR) : undefined;
    if (near !== undefined) return onseek(near.seq, null);
    const { seq, moment } = pointAt(track, Math.min(track.total, placeAtX(scale, here)));
    onseek(seq, moment);
  }

  function press(event: PointerEvent): void {
    if (event.button !== 0) return;
    slider.setPointerCapture(event.pointerId);
    slider.focus({ preventScroll: true });
    ({ left } = slider.getBoundingClientRect());
    pointer = event.clientX;
    reach(true);
  }

  /** Seeks at most once a frame. A mouse may move many times a frame, and each move would force a layout. */
  function drag(event: PointerEvent): void {
    if (!slider.hasPointerCapture(event.pointerId) || event.buttons === 0) return;
    pointer = event.clientX;
    if (frame === 0) frame = requestAnimationFrame(arrive);
  }

  function arrive(): void {
    if (frame === 0) return;
    cancelAnimationFrame(frame);
    frame = 0;
    reach(false);
  }

  function markWords(mark: Mark): string {
    const who = mark.seat === null ? '' : cast.label(mark.seat);
    switch (mark.type) {
      case 'violation':
        return m.replay_mark_violation({ who, rules: mark.rules.join(m.list_comma()) });
      case 'captured':
        return m.replay_mark_captured();
      case 'raid':
        return m.watch_raided({ who });
      case 'dawn':
        return m.watch_dawn();
      case 'act':
        return m.replay_mark_act({ who });
      default:
        return part.markWords(mark);
    }
  }

  const placeX = (seq: number) => xOf(scale, timeOfSeq(track.drawn, seq));
</script>

<div
  class="scrubber"
  bind:this={slider}
  role="slider"
  tabindex="0"
  aria-label={m.replay_scrubber()}
  aria-valuemin="0"
  aria-valuemax={of}
  aria-valuenow={at}
  aria-valuetext={words}
  onpointerdown={press}
  onpointermove={drag}
  onlostpointercapture={arrive}
>
  <svg viewBox="0 0 {scale.width} {HEIGHT}" width={scale.width} height={HEIGHT} aria-hidden="true">
    <path class="way" d="M{scale.start} {LINE}H{end}" />
    {#each ticks as tick (tick.x)}
      <text class="tick" class:first={tick.x < EDGE} class:last={tick.x > scale.width - EDGE} x={tick.x} y={HEIGHT - 3}>
        {tick.clock}
      </text>
    {/each}
    {#each marks as mark (`${mark.type} ${mark.seq}`)}
      {@const point = { x: placeX(mark.seq), y: mark.row === 0 ? 11 : 30 }}
      <g class={mark.type}>
        <title>{markWords(mark)}</title>
        <path class="stem" d="M{point.x} {LINE - 4}v-6" />
        {#if mark.type === 'captured'}
          <path d={cross(point, 4.5)} />
        {:else if mark.type === 'chosen'}
          <path d={lozenge(point, 6.5, 8)} />
        {:else if mark.type === 'violation'}
          <path d={triangle({ x: point.x, y: point.y + 6 }, 7, 12)} />
        {:else if mark.type === 'knows'}
          <path d="M{point.x - 8} {point.y}q8 -10 16 0q-8 10 -16 0z" /><circle cx={point.x} cy={point.y} r="2.4" />
        {:else if mark.type === 'vote'}
          <rect x={point.x - 4} y={point.y - 4} width="8" height="8" />
        {:else if mark.type === 'raid'}
          <path d="M{point.x + 2} {point.y - 7}l-6 8h8l-6 7" />
        {:else if mark.type === 'dawn'}
          <path d="M{point.x - 7} {point.y + 4}h14M{point.x - 4.5} {point.y + 4}a4.5 4.5 0 0 1 9 0" />
        {:else}
          <path d="M{point.x} {point.y - 5}v10" />
        {/if}
      </g>
    {/each}
  </svg>
  <!-- A separate SVG, so that moving the thumb does not repaint the static parts. -->
  <svg class="moving" viewBox="0 0 {scale.width} {HEIGHT}" width={scale.width} height={HEIGHT} aria-hidden="true">
    <path class="gone" d="M{scale.start} {LINE}H{x}" />
    {#if presenterSeq !== null}
      <g class="presenter" transform="translate({placeX(presenterSeq)} {LINE})">
        <title>{m.debrief_here({ seq: presenterSeq })}</title>
        <path class="pole" d="M0 12V-40" /><path class="flag" d="M0 -40l15 6l-15 6z" />
      </g>
    {/if}
    <g transform="translate({x} {LINE})">
      <circle class="thumb" r="10" />
      <path class="grip" d="M-2.5 -4v8M2.5 -4v8" />
    </g>
  </svg>
</div>

<style>
  .scrubber {
    position: relative;
    min-width: 0;
    border-radius: var(--r-control);
    cursor: pointer;
    /* A horizontal swipe moves the thumb. A vertical swipe scrolls the page. */
    touch-action: pan-y;
    user-select: none;
  }
  svg {
    display: block;
    width: 100%;
  }
  .moving {
    position: absolute;
    inset: 0;
    pointer-events: none;
    will-change: transform;
  }
  .way,
  .gone {
    fill: none;
    stroke: var(--edge);
    stroke-width: 6;
    stroke-linecap: round;
  }
  .gone {
    stroke: var(--ink-2);
  }
  .tick {
    font: 12px var(--font-body);
    fill: var(--ink-3);
    text-anchor: middle;
  }
  .first {
    text-anchor: start;
  }
  .last {
    text-anchor: end;
  }
  g > path,
  rect,
  circle {
    fill: none;
    stroke: var(--ink-2);
    stroke-width: 1.6;
  }
  .stem {
    stroke-width: 1;
  }
  .captured > path,
  .raid > path {
    stroke: var(--captured);
    stroke-width: 2.2;
  }
  .chosen > path:last-child {
    fill: var(--chosen);
    stroke: var(--ink);
  }
  .violation > path:last-child {
    fill: var(--violation);
    stroke: var(--violation);
  }
  .knows > path,
  .knows > circle {
    stroke: var(--known);
  }
  .knows > circle {
    fill: var(--known);
  }
  .act > path {
    stroke-width: 2.2;
  }
  g > .stem {
    stroke: var(--line);
    fill: none;
    stroke-width: 1;
  }
  .presenter > .pole {
    stroke: var(--known);
    stroke-width: 2.5;
  }
  .presenter > .flag {
    fill: var(--known);
    stroke: var(--raised);
    stroke-width: 1;
  }
  g > .thumb {
    fill: var(--action);
    stroke: var(--raised);
    stroke-width: 2;
  }
  g > .grip {
    stroke: var(--on-action);
    stroke-width: 2;
  }
</style>
