<script lang="ts">
  import type { PictureMark } from '#shared/engine/diagram/picture.ts';
  import { lozengePath, pennantPath, trianglePath } from '#shared/engine/diagram/geometry.ts';
  import { markSizeOf } from '#shared/engine/diagram/view.ts';
  import type { DiagramPart } from './diagram-part.ts';

  interface Props {
    part: DiagramPart;
    placed: PictureMark;
    /** Draws the mark small, with numbers only. */
    less: boolean;
    /** Whether the stamp has turned gold by the cursor's position. */
    golden: boolean;
  }
  let { part, placed, less, golden }: Props = $props();

  /** A raindrop, a lightning bolt and an arrow that points up. */
  const MISHAPS = {
    rain: 'M0 -8C3 -4 5.5 -1 5.5 2a5.5 5.5 0 0 1 -11 0C-5.5 -1 -3 -4 0 -8z',
    raid: 'M2.5 -8.5l-8 10h4.5l-1.5 7l8 -10h-4.5z',
    recovery: 'M0 -7.5l6 7h-4v7.5h-4v-7.5h-4z',
  } as const;

  const mark = $derived(placed.mark);
  const { x, y } = $derived(placed.centre);
</script>

{#if mark.shape === 'bracket'}
  {#if less}
    <rect class="ground" x={x - 8} y={y - 10} width="16" height="20" />
    <path class="bracket" d="M{x - 3} {y - 9}h-4v18h4" />
    <text class="promised" x={x + 2} y={y + 4.5}>{mark.n}</text>
  {:else}
    <rect class="ground" x={x - 12} y={y - 15} width="24" height="30" />
    <path class="bracket" d="M{x - 3} {y - 13}h-7v26h7" />
    <text class="promised" x={x + 3} y={y + 6}>{mark.n}</text>
  {/if}
{:else if mark.shape === 'stamp'}
  {#if less}
    {#if golden}<rect class="glow" x={x - 16} y={y - 14} width="32" height="28" rx="4" />{/if}
    <rect class="outer" x={x - 12} y={y - 10} width="24" height="20" rx="2" />
    <text class="time" {x} y={y + 4.5}>#{mark.n}</text>
  {:else}
    {#if golden}<rect class="glow" x={x - 30} y={y - 23} width="60" height="46" rx="5" />{/if}
    <rect class="outer" x={x - 25} y={y - 18} width="50" height="36" rx="3" />
    <rect class="inner" x={x - 22} y={y - 15} width="44" height="30" rx="1.5" />
    <text class="number" {x} y={y - 2.5}>#{mark.n}</text>
    <text
      class="time"
      {x}
      y={y + 13}
      textLength={(mark.value ?? '').length > 6 ? 42 : undefined}
      lengthAdjust="spacingAndGlyphs"
    >
      {mark.value}
    </text>
  {/if}
{:else if mark.shape === 'page'}
  {const { width, height } = $derived(markSizeOf({ detail: less ? 'less' : 'full' }, 'page'))}
  <rect class="page" x={x - width / 2} y={y - height / 2} {width} {height} rx="2" />
  {const text = $derived(part.label(mark))}
  <text
    class="entry"
    {x}
    y={y + (less ? 3 : 4)}
    textLength={text.length > 8 ? width - 8 : undefined}
    lengthAdjust="spacingAndGlyphs"
  >
    {text}
  </text>
{:else if mark.shape === 'ring'}
  <circle class="ring" cx={x} cy={y} r={less ? 6 : 8} />
  <path class="strike" d={less ? `M${x - 4} ${y + 4}l8 -8` : `M${x - 5.5} ${y + 5.5}l11 -11`} />
{:else if mark.shape === 'lozenge'}
  <path class="claim" d={lozengePath(placed.centre, 6, 7.5)} />
{:else if mark.shape === 'dot'}
  <circle class="announcement" cx={x} cy={y} r="4" />
{:else if mark.shape === 'pennant'}
  <path class="order" d={pennantPath(placed.centre, less ? 15 : 22)} />
{:else if mark.shape === 'triangle'}
  <path class="violation" d={trianglePath({ x, y: y - 8 }, 15, 25)} />
  <text class="broken" {x} y={y - 11}>!</text>
{:else if mark.shape === 'badge'}
  <g class={['mishap', mark.what]} transform="translate({x} {y})">
    <circle r="12" />
    <path d={MISHAPS[mark.what]} />
  </g>
{:else if mark.shape === 'diamond'}
  <path class="diamond" d={lozengePath(placed.centre, 8, 9.5)} />
{:else}
  <circle class="eye" cx={x} cy={y} r={less ? 8 : 12} />
  {#if less}
    <use class="iris" href="#i-eye" x={x - 6} y={y - 6} width="12" height="12" />
  {:else}
    <use class="iris" href="#i-eye" x={x - 9} y={y - 9} width="18" height="18" />
  {/if}
{/if}
