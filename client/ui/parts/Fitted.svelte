<script lang="ts">
  import type { Snippet } from 'svelte';

  /**
   * Content that is laid out as on a phone, and scaled to its box, because nobody can scroll a projector. With `reflows`,
   * it is laid out wider wherever that makes it larger.
   */
  let { reflows, children }: { reflows: boolean; children: Snippet } = $props();

  const PHONE = 420;
  const WIDER = [520, 640, 800, 1000, 1250, 1600];

  const sizes = $state({ width: 0, height: 0, content: 0 });

  function fit(content: HTMLElement): void {
    void sizes.content;
    const layouts = [PHONE, ...(reflows ? WIDER : [])].map((least) => {
      content.style.width = `${least}px`;
      // A table may need more than this width.
      const width = reflows ? content.scrollWidth : least;
      content.style.width = `${width}px`;
      return { width, scale: Math.min(sizes.width / width, sizes.height / content.offsetHeight) || 1 };
    });
    const { width, scale } = layouts.reduce((best, one) => (one.scale > best.scale ? one : best));
    content.style.width = `${width}px`;
    content.style.scale = String(scale);
  }
</script>

<div class="box" bind:clientWidth={sizes.width} bind:clientHeight={sizes.height}>
  <div bind:offsetHeight={sizes.content} {@attach fit}>{@render children()}</div>
</div>

<style>
  .box {
    display: flex;
    align-items: start;
    justify-content: center;
    height: 100%;
    overflow: hidden;
  }
  .box > div {
    --too-wide: visible;
    flex: none;
    padding: var(--s-2);
    font-size: var(--text-2);
    transform-origin: top;
  }
</style>
