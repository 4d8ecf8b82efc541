<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import Camp from '../board/Camp.svelte';
  import type { Frame } from './camps.ts';
  import Hill from '../board/Hill.svelte';
  import RedCamp from '../board/RedCamp.svelte';
  import type { Outlook } from './outlook.ts';

  /** Hills, river and camps of the valley, as one army sees them. */
  interface Props {
    outlook: Outlook;
    frame: Frame;
    /** The viewer's hill is on the left. */
    wide?: boolean;
    /** The viewer belongs to an army. */
    seated?: boolean;
    /** The red camp has been taken. */
    fallen?: boolean;
    /** Content drawn in the valley, such as messengers. */
    children?: Snippet;
  }
  let { outlook, frame, wide = false, seated = true, fallen = false, children }: Props = $props();

  /** Below this frame height, the red camp does not fit. */
  const LOW = 225;
  /** The ground is inset by this much, so that it does not show through the hills at the edges. */
  const EDGE = 12;

  const { own, others, scale, scales } = $derived(outlook);

  /** The river's path. It curves at each point, and passes through the midpoints between them. */
  const river = $derived(
    outlook.river
      .map(({ x, y }, i, all) => {
        const next = all[i + 1] ?? { x, y };
        return i === 0 ? `M${x} ${y}` : `Q${x} ${y} ${(x + next.x) / 2} ${(y + next.y) / 2}`;
      })
      .join(''),
  );
</script>

{#if wide}<rect class="ground" x={EDGE} width={frame.width - 2 * EDGE} height={frame.height} />
{:else}<rect class="ground" y={EDGE} width={frame.width} height={frame.height - 2 * EDGE} />{/if}
<path class="bank" d={river} />
<path class="river" d={river} />
<Hill corners={outlook.far} seed={7} low />
<Hill corners={outlook.near} seed={21} low />
{#if frame.height >= LOW}
  <g transform="translate({outlook.red.x} {outlook.red.y}) scale(0.74)"><RedCamp x={0} y={0} label="" {fallen} /></g>
{/if}
{@render children?.()}
{#each others as camp (camp.army)}
  <g transform="translate({camp.x} {camp.y}) scale({scales})"><Camp army={camp.army} x={0} y={0} /></g>
{/each}
<g transform="translate({own.x} {own.y}) scale({scale})"><Camp army={own.army} x={0} y={0} /></g>
{#if seated}<text x={own.x - 8} y={own.y - 48 * scale}>{m.valley_you()}</text>{/if}

<style>
  .ground {
    fill: var(--valley);
  }
  .bank,
  .river {
    fill: none;
    stroke-linejoin: round;
  }
  .bank {
    stroke: var(--valley-line);
    stroke-width: 4.5;
    opacity: 0.7;
  }
  .river {
    stroke: var(--valley-deep);
    stroke-width: 2.8;
  }
  text {
    fill: var(--ink);
    font: 700 18px var(--font-display);
    text-anchor: end;
    paint-order: stroke;
    stroke: var(--paper);
    stroke-width: 5px;
    stroke-linejoin: round;
  }
</style>
