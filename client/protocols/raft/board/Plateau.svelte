<script lang="ts">
  import Hill from '#client/ui/board/Hill.svelte';

  /** The hill under the logs, in the board's top left corner. Its slopes lie outside `width` and `height`. */
  let { width, height, em }: { width: number; height: number; em: number } = $props();

  /** An em in the hachures' units, which the next three also use. */
  const EM = 70;
  /** A slope's depth. */
  const SLOPE = 48;
  /** The distance between spurs. */
  const SPUR = 110;
  /** A coordinate outside the board. */
  const OUTSIDE = -200;

  const scale = $derived(em / EM);
  const corners = $derived.by(() => {
    const right = width / scale + SLOPE;
    const bottom = height / scale + SLOPE;
    const edge = (end: number) =>
      Array.from({ length: Math.ceil((end - OUTSIDE) / SPUR) }, (_, i) => ({
        along: end - (i + 0.6) * SPUR,
        out: 13 * Math.sin(2.1 * i),
      }));
    return [
      { x: OUTSIDE, y: OUTSIDE },
      ...edge(bottom)
        .toReversed()
        .map(({ along, out }) => ({ x: right + out, y: along })),
      ...edge(right).map(({ along, out }) => ({ x: along, y: bottom + out })),
    ];
  });
</script>

<svg aria-hidden="true">
  <g transform="scale({scale})"><Hill {corners} seed={7} low /></g>
</svg>

<style>
  svg {
    position: absolute;
    z-index: -1;
    width: 100%;
    height: 100%;
    /* In a layer of their own, the hachures aren't painted again whenever a letter moves. */
    will-change: opacity;
  }
</style>
