<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Winner } from '#shared/engine/game/verdict.ts';

  /** The backdrop of a result: a sunrise if the armies won, a burning sky if the red army did, and otherwise the night. */
  let { winner, children }: { winner: Winner; children: Snippet } = $props();
</script>

<div class={['sky', winner]} aria-hidden="true">{@render children()}</div>

<style>
  /* The figures keep their colours in both themes, as the sky does. */
  .sky {
    --army-1: #145ba5;
    --army-2: #9a4a0c;
    --army-3: #0e5f48;
    --army-4: #8c3870;
    --army-5: #394347;
    --on-army: #fdf9f0;
    --slip: #fffdf7;
    --ink: #241d14;
    --ink-2: #50463a;
    --red: #d8232f;
    --pole: #b9c4da;
    --ground: #141c31;
    --ridge: #2a3a5e;
    position: relative;
    height: 100%;
    overflow: hidden;
    background: linear-gradient(#17213a, #3b4c78);
    forced-color-adjust: none;
    print-color-adjust: exact;
  }
  .blue {
    --pole: #241d14;
    --ground: #3b4c78;
    --ridge: #c99a85;
    background:
      radial-gradient(circle at 33% 75%, #fffaeb 8%, transparent 42%),
      repeating-conic-gradient(at 33% 75%, rgb(255 247 224 / 0.45) 0 9deg, transparent 0 18deg),
      radial-gradient(circle at 33% 75%, #f9e0a4 25%, #efc38c 60%, #c9a0a0);
  }
  .red {
    --ground: #150d18;
    --ridge: #35141f;
    background: linear-gradient(#150d18, #3d1220 45%, #8f2426);
  }
  .sky > :global(svg) {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
</style>
