<script lang="ts">
  import { seatsOf } from '../../../shared/game/seats.ts';
  import { firstKnownAt } from '../../../shared/paxos/knowledge.ts';
  import { knowledgeOf, type Referee } from '../../../shared/paxos/referee.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import SeatName from '../../parts/SeatName.svelte';
  import { gaugeNow, notebooksNow } from './game-boards.ts';
  import GaugeCard from './GaugeCard.svelte';
  import NotebookBoard from './NotebookBoard.svelte';
  import type { StateProps } from '../../room/protocol-parts.ts';

  /** What is chosen, who knows it, what can still be chosen, and the generals' notebooks. */
  let { referee }: StateProps<Referee> = $props();

  const knowing = $derived(
    seatsOf(referee().messages.armies).flatMap((seat) => {
      const known = firstKnownAt(knowledgeOf(referee(), seat).known);
      return known === null ? [] : [{ seat, value: known.value }];
    }),
  );
</script>

<section class="card facts stack-1" aria-label={m.watch_facts()}>
  <p class="line-1-2">
    {#each referee().chosen as { n, value, seq } (seq)}
      <b class="chip chosen">
        <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>{m.watch_chosen_pair({ n, value })}
      </b>
    {:else}<span class="chip">{m.watch_undecided()}</span>{/each}
  </p>
  {#each knowing as { seat, value } (seat)}
    <p class="knows line-1-2"><Icon name="eye" /><SeatName who={seat} /><span>{m.watch_knows({ value })}</span></p>
  {/each}
</section>
<GaugeCard reading={gaugeNow(referee())} chosen={[...referee().chosenValues]} />
<NotebookBoard rows={notebooksNow(referee())} />

<style>
  .facts {
    padding: var(--s-3) var(--s-4);
  }
  .chosen {
    background: var(--chosen-soft);
  }
  .knows {
    color: var(--known);
  }
</style>
