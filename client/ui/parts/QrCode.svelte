<script lang="ts">
  import { encode } from 'uqr';

  let { text, label }: { text: string; label: string } = $props();

  const code = $derived(encode(text, { ecc: 'M', border: 3 }));
  const dark = $derived(
    code.data.flatMap((row, y) => row.flatMap((on, x) => (on ? [`M${x} ${y}h1v1h-1z`] : []))).join(''),
  );
</script>

<svg role="img" aria-label={label} viewBox="0 0 {code.size} {code.size}" shape-rendering="crispEdges">
  <rect width={code.size} height={code.size} />
  <path d={dark} />
</svg>

<style>
  svg {
    display: block;
    border-radius: var(--r-paper);
  }
  rect {
    fill: var(--qr-light);
  }
  path {
    fill: var(--qr-dark);
  }
</style>
