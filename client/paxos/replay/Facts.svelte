<script lang="ts">
  import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
  import { valueAt } from '../../../shared/replay/value-timeline.ts';
  import { pseudocode } from '../../browser/pseudocode.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import GaugeCard from '../boards/GaugeCard.svelte';
  import EventLine from './EventLine.svelte';

  /** What can still be chosen after an event, and the event's lines of pseudocode. */
  let { index, seq }: { index: SessionIndex; seq: number } = $props();
</script>

<!-- A game of announcements has no ballots. -->
{#if index.header.letters !== 'announcements'}
  <GaugeCard reading={valueAt(index.gauge, seq)} chosen={valueAt(index.chosen, seq)} />
  <div class="screen-only">
    <Fold level={2} heading={m.line_replay()} bind:open={pseudocode.shown}>
      <EventLine {index} {seq} />
    </Fold>
  </div>
{/if}
