<script lang="ts">
  import { valueAt } from '#shared/engine/replay/value-timeline.ts';
  import { PAXOS_PLAN } from '#shared/protocols/paxos/puzzles/plan.ts';
  import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
  import GaugeCard from '../boards/GaugeCard.svelte';
  import Pseudocode from '../Pseudocode.svelte';
  import { planHighlightAt } from '../words/plan-steps.ts';

  /** An event's lines of pseudocode, and what can still be chosen after it. */
  let { index, seq }: { index: SessionIndex; seq: number } = $props();
</script>

<Pseudocode plan={PAXOS_PLAN} {...planHighlightAt(index, seq)} />
<GaugeCard reading={valueAt(index.gauge, seq)} chosen={valueAt(index.chosen, seq)} />
