<script lang="ts">
  import { PAXOS } from '../../../../shared/protocols/paxos/puzzles/plan.ts';
  import type { SessionIndex } from '../../../../shared/protocols/paxos/replay/session-index.ts';
  import { valueAt } from '../../../../shared/engine/replay/value-timeline.ts';
  import { pseudocode } from '../../../platform/browser/pseudocode.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Fold from '../../../ui/parts/Fold.svelte';
  import GaugeCard from '../boards/GaugeCard.svelte';
  import Pseudocode from '../Pseudocode.svelte';
  import { linesAt } from '../words/plan-steps.ts';
  import GaugeBars from './GaugeBars.svelte';

  /** What can still be chosen after an event, and the event's lines of pseudocode. */
  let { index, seq, led }: { index: SessionIndex; seq: number; led: boolean } = $props();
</script>

<GaugeCard reading={valueAt(index.gauge, seq)} chosen={valueAt(index.chosen, seq)} />
{#if !led}<GaugeBars {index} {seq} />{/if}
<div class="screen-only">
  <Fold level={2} heading={m.line_replay()} bind:open={pseudocode.shown}>
    <div class="lines"><Pseudocode plan={PAXOS} {...linesAt(index, seq)} /></div>
  </Fold>
</div>

<style>
  /* The lines run to the edges of the card around them. */
  .lines {
    margin: 0 calc(-1 * var(--s-4)) calc(-1 * var(--s-4));
  }
</style>
