<script lang="ts">
  import { isBlocked, isSplit, type Position } from '../../../../shared/protocols/two-phase-commit/puzzles/position.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';

  let { position }: { position: Position } = $props();
</script>

<p class="small">
  {#if isSplit(position)}<b class="chip fault-text">{m.tpc_puzzle_split()}</b>
  {:else if isBlocked(position)}<b class="chip">{m.tpc_outcome_blocked()}</b>
  {:else if position.powers.raid > 0}<span class="quiet">
      {m.tpc_puzzle_raids_left({ count: position.powers.raid })}
    </span>{/if}
</p>

<style>
  /* The width stays the same, so that the task beside it never wraps differently and moves the board. */
  p {
    flex: 0 0 4.5rem;
    line-height: 1.15;
    text-align: end;
  }
</style>
