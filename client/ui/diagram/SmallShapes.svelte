<script lang="ts">
  import type { SmallLetters, SmallMarks } from '../../../shared/engine/diagram/compact.ts';

  /** Letters and marks without labels, one path for each kind. The paths are ordered from back to front. */
  let { shapes }: { shapes: SmallLetters & SmallMarks } = $props();
</script>

<path class="rule" d={shapes.rule} />
<path class="thread" d={shapes.thread} />
<path class="glow" d={shapes.glow} />
{#each shapes.strokes as { army, kind, d } (`${kind} ${army}`)}
  <path class="{kind} a{army}" {d} />
{/each}
<path class="cross" d={shapes.crosses} />
<path class="promise" d={shapes.promises} />
<path class="refusal" d={shapes.refusals} />
<path class="vote" d={shapes.votes} />
<path class="page" d={shapes.pages} />
<path class="order" d={shapes.orders} />
<path class="diamond" d={shapes.lozenges} />
<path class="violation" d={shapes.violations} />
