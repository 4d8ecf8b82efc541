<script lang="ts">
  import Markdown from '../../parts/Markdown.svelte';

  /** A slide on the briefing's canvas, which is scaled to its frame, so every preview is exact. */
  let { text, onfit }: { text: string; onfit?: (isReadable: boolean) => void } = $props();

  const WIDTH = 1280;
  const HEIGHT = 720;
  /** Font sizes on the canvas. Code keeps its lines unbroken for as long as it stays readable. */
  const UNBROKEN = [36, 33, 30, 27, 24];
  const WRAPPED = [28, 26, 24, 22, 20, 18, 16, 14, 12];
  const READABLE = 20;

  let width = $state(0);
  let height = $state(0);

  function fit(page: HTMLElement): void {
    // A hidden frame can't be measured, so this runs again when it gets a size.
    void [text, width];
    const fits = (size: number, wraps: boolean): boolean => {
      page.style.fontSize = `${size}px`;
      page.toggleAttribute('data-wraps', wraps);
      const boxes = [page, ...page.querySelectorAll('.markdown, pre')];
      return page.offsetHeight <= HEIGHT && boxes.every((box) => box.scrollWidth <= box.clientWidth);
    };
    const size = UNBROKEN.find((one) => fits(one, false)) ?? WRAPPED.find((one) => fits(one, true)) ?? 0;
    page.style.scale = String(Math.min(1, HEIGHT / page.offsetHeight, WIDTH / page.scrollWidth));
    onfit?.(size >= READABLE);
  }
</script>

<div class="frame" bind:clientWidth={width} bind:clientHeight={height}>
  <div
    class="canvas"
    style:width="{WIDTH}px"
    style:height="{HEIGHT}px"
    style:scale={Math.min(width / WIDTH, height / HEIGHT)}
  >
    <div class="page" {@attach fit}><Markdown {text} /></div>
  </div>
</div>

<style>
  .frame {
    position: relative;
    overflow: hidden;
    background: var(--paper);
  }
  .canvas {
    position: absolute;
    top: 50%;
    left: 50%;
    translate: -50% -50%;
  }
  .page {
    padding: 32px 48px;
    line-height: 1.3;
    transform-origin: top left;
  }
  .page :global(:lang(zh)) {
    line-height: 1.4;
  }
  .page:not(:global([data-wraps])) :global(.markdown) {
    overflow-wrap: normal;
  }
  .page:not(:global([data-wraps])) :global(.markdown pre) {
    white-space: pre;
  }
</style>
