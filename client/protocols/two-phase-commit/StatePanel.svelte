<script lang="ts">
  import { outcomeOf, type Referee } from '#shared/protocols/two-phase-commit/referee.ts';
  import { m } from '#messages';
  import type { TrueStateProps } from '../../game/room/protocol-parts.ts';
  import { commitOutcomeWords } from './words.ts';

  let { referee }: TrueStateProps<Referee> = $props();

  const outcome = $derived(outcomeOf(referee()));
</script>

<p class={['card pad-4 bold', { 'fault-text': outcome === 'broken' }]}>
  {m.tpc_so_far({ outcome: commitOutcomeWords(outcome) })}
</p>
