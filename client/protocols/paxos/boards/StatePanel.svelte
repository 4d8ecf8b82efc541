<script lang="ts">
  import { choosableValues } from '#shared/protocols/paxos/choosable.ts';
  import { allRounds, type Referee } from '#shared/protocols/paxos/referee.ts';
  import { m } from '#messages';
  import GaugeCard from './GaugeCard.svelte';
  import type { TrueStateProps } from '#client/game/room/protocol-parts.ts';

  let { referee }: TrueStateProps<Referee> = $props();

  /** The times that can still be chosen, sorted. "open" comes last if any other time can be chosen too. */
  const reading = $derived.by(() => {
    const { generals, quorum, chosenValues } = referee();
    const acceptors = generals.map(({ acceptor }) => acceptor);
    const { values, open } = choosableValues(allRounds(referee()), acceptors, quorum);
    return [...[...new Set([...values, ...chosenValues])].sort(), ...(open ? ['open'] : [])];
  });
</script>

<section class="card line-1-2 pad-4" aria-label={m.watch_facts()}>
  {#each referee().chosen as { n, value, seq } (seq)}
    <b class="chip">
      <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>{m.watch_chosen_pair({ n, value })}
    </b>
  {:else}
    <span class="chip">{m.watch_undecided()}</span>
  {/each}
</section>
<GaugeCard {reading} chosen={[...referee().chosenValues]} />

<style>
  b {
    background: var(--chosen-soft);
  }
</style>
