<script lang="ts">
  import Markdown from '#client/ui/parts/markdown/Markdown.svelte';
  import SlideCanvas from '#client/ui/parts/SlideCanvas.svelte';

  /** An instructor's slide, in the largest font at which all of it fits. */
  let {
    text,
    rich,
    preview = false,
    onfit,
  }: { text: string; rich?: boolean | undefined; preview?: boolean; onfit?: (isReadable: boolean) => void } = $props();

  /** Font sizes on the canvas. Code keeps its lines unbroken for as long as it stays readable. */
  const UNBROKEN = [36, 33, 30, 27, 24];
  const WRAPPED = [28, 26, 24, 22, 20, 18, 16, 14, 12];
  const READABLE = 20;

  /** The slide's measured height, which changes when a picture or a formula loads. */
  let pageHeight = $state(0);

  function fit(page: HTMLElement): void {
    void [text, rich, pageHeight];
    const height = page.parentElement?.clientHeight ?? 0;
    const fits = (size: number, wraps: boolean): boolean => {
      page.style.fontSize = `${size}px`;
      page.toggleAttribute('data-wraps', wraps);
      const boxes = [page, ...page.querySelectorAll('.markdown, pre')];
      return page.offsetHeight <= height && boxes.every((box) => box.scrollWidth <= box.clientWidth);
    };
    const size = UNBROKEN.find((one) => fits(one, false)) ?? WRAPPED.find((one) => fits(one, true)) ?? 0;
    page.style.scale = String(Math.min(1, height / page.offsetHeight, page.clientWidth / page.scrollWidth));
    onfit?.(size >= READABLE);
  }
</script>

<SlideCanvas {preview}>
  {#snippet children(scale)}
    <div class="page" bind:offsetHeight={pageHeight} {@attach scale > 0 && fit}>
      <Markdown {text} {rich} />
    </div>
  {/snippet}
</SlideCanvas>

<style>
  .page {
    --too-wide: visible;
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
