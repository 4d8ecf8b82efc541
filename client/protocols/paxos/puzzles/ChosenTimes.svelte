<script lang="ts">
  import type { Challenge } from '../../../../shared/protocols/paxos/puzzles/challenge.ts';
  import { timesChosen, type Position } from '../../../../shared/protocols/paxos/puzzles/position.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';

  let { challenge, position }: { challenge: Challenge; position: Position } = $props();

  /** “Almost chosen” asks whether its opening counts as chosen, so the status mustn't answer. */
  const isAsked = $derived(challenge.goal.kind === 'choose');
</script>

<p class="small">
  {#each timesChosen(position) as value (value)}
    <b class="chip">
      <svg class="icon" role="img" aria-label={m.puzzle_vote_chosen()}><use href="#lozenge" /></svg>{value}
    </b>
  {:else}
    <span class="quiet">{isAsked ? m.puzzle_chosen_open() : m.puzzle_nothing_chosen()}</span>
  {/each}
</p>

<style>
  /* The width stays the same, so that the task beside it never wraps differently and moves the board. */
  p {
    display: grid;
    flex: 0 0 4.5rem;
    justify-items: end;
    gap: 1px;
    line-height: 1.15;
    text-align: end;
  }
  .chip {
    gap: 0.15rem;
    min-height: 0;
    line-height: inherit;
    padding: 0 0.4rem 0 0.25rem;
    background: var(--chosen-soft);
  }
</style>
