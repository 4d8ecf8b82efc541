<script lang="ts">
  import { THUMBNAIL, thumbnailOf } from '../../../shared/engine/diagram/thumbnail.ts';
  import type { Setting } from '../../../shared/engine/game/header.ts';
  import type { JudgedEvent } from '../../../shared/engine/game/verdict.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import './diagram.css';
  import WithViewer from '../parts/WithViewer.svelte';
  import { diagramOf, type DiagramWithWords } from './diagram-part.ts';
  import { Drawing } from './drawing.ts';
  import SmallShapes from './SmallShapes.svelte';
  import { summaryWords } from './picture-words.ts';

  interface Props {
    setting: Setting;
    session: string;
    /** Append-only. */
    seen: readonly JudgedEvent[];
    /** Game time. */
    now: number;
  }
  let { setting, session, seen, now }: Props = $props();

  const id = $props.id();

  // Fold and draw in one step. The fold mutates its state, so Svelte would see no change.
  function drawn(drawing: Drawing, part: DiagramWithWords) {
    const state = drawing.upTo(session, setting, seen);
    return { ...thumbnailOf(state, now), words: summaryWords(part, state) };
  }
</script>

<WithViewer of={setting}>
  {#snippet children(protocol)}
    {@const drawing = new Drawing(protocol)}
    {@const shown = drawn(drawing, diagramOf(protocol))}
    <svg
      class="mini in-small"
      viewBox="0 0 {THUMBNAIL.width} {THUMBNAIL.height}"
      role="img"
      aria-labelledby="{id}-title"
      aria-describedby="{id}-words"
    >
      <title id="{id}-title">{m.diagram_thumbnail()}</title>
      <desc id="{id}-words">{shown.words}</desc>
      {#each shown.bands as { army, y, height } (army)}
        <rect class="band a{army}" x={THUMBNAIL.left} {y} width={THUMBNAIL.right - THUMBNAIL.left} {height} rx="2" />
      {/each}
      <path class="lane" d={shown.officers} />
      <path class="lane unbound" d={shown.unbound} />
      <path class="lane" d={shown.bound} />
      <path class="knows" d={shown.knows} />
      {#each shown.periods as { kind, seq, lane, from, to } (seq)}
        <path class={kind} d="M{Math.max(THUMBNAIL.left, from)} {lane}H{to}" />
      {/each}
      <SmallShapes shapes={shown} />
    </svg>
  {/snippet}
</WithViewer>

<style>
  .mini {
    --ground: var(--paper);
    display: block;
    width: 100%;
    height: auto;
    background: var(--ground);
    border-radius: var(--r-paper);
  }
  .band {
    fill: currentColor;
    opacity: 0.1;
  }
  .lane {
    stroke: var(--ink-2);
    stroke-width: 0.8;
  }
  .unbound {
    stroke: var(--line);
    stroke-dasharray: 1 2.5;
  }
  .knows {
    stroke: var(--known);
    stroke-width: 1;
  }
</style>
