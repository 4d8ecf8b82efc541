<script lang="ts">
  import { CheckpointedFold } from '../../../shared/replay/checkpointed-fold.ts';
  import { countUpTo } from '../../../shared/replay/value-timeline.ts';
  import type { ProtocolEvent } from '../../../shared/two-phase-commit/events.ts';
  import { isProtocolEvent } from '../../../shared/two-phase-commit/record.ts';
  import { advance, newReferee, type Referee } from '../../../shared/two-phase-commit/referee.ts';
  import Soon from '../../parts/Soon.svelte';
  import MapPanel from '../../replay/MapPanel.svelte';
  import type { BoardsProps } from '../../replay/replay-part.ts';
  import StatePanel from '../StatePanel.svelte';

  /** Everyone's state at one moment, as a watching host would have seen it. */
  let { index, seq, moment, aside }: BoardsProps = $props();

  const events = $derived(index.events.filter(isProtocolEvent) as readonly ProtocolEvent[]);
  const seqs = $derived(events.map((event) => event.seq));
  const fold = $derived(
    new CheckpointedFold<Referee, ProtocolEvent>(events, {
      start: () => newReferee(index.header),
      step: advance,
      copy: (referee) => structuredClone(referee),
    }),
  );
</script>

{@render aside?.()}
<Soon><StatePanel referee={() => fold.after(countUpTo(seqs, seq))} /></Soon>
<Soon><MapPanel {index} {seq} {moment} /></Soon>
