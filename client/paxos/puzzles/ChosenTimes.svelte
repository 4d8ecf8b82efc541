<script lang="ts">
  import { timesChosen, type Position } from '../../../shared/paxos/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';

  let { position }: { position: Position } = $props();
</script>

<p class="row-2 small">
  {#each timesChosen(position) as value (value)}
    <b class="chip">
      <svg class="icon" role="img" aria-label={m.puzzle_vote_chosen()}><use href="#lozenge" /></svg>{value}
    </b>
  {:else}
    <span class="quiet">{m.puzzle_nothing_chosen()}</span>
  {/each}
</p>

<style>
  p {
    flex: none;
    gap: var(--s-1);
  }
  .chip {
    gap: 0.15rem;
    padding: 0 0.4rem 0 0.25rem;
    background: var(--chosen-soft);
  }
</style>
