<script lang="ts">
  import type { Verdict } from '../../../shared/two-phase-commit/judge.ts';
  import { m } from '../../i18n/generated/messages.js';
  import EventLink from '../../parts/EventLink.svelte';
  import Icon from '../../parts/Icon.svelte';
  import SeatName from '../../parts/SeatName.svelte';
  import { seatsIn, standingOf } from './story.ts';

  /** Who decided what, and at which event. */
  let { verdict }: { verdict: Verdict } = $props();
</script>

<ul aria-label={m.tpc_decisions()}>
  {#each seatsIn(verdict) as seat (seat)}
    {@const decided = verdict.decided[seat] ?? null}
    <li class="ruled spread">
      <SeatName who={seat} />
      <span class="line-1-2">
        <Icon name={decided === null ? 'wait' : decided.value === 'commit' ? 'attack' : 'back'} />{standingOf(
          verdict,
          seat,
        )}
        {#if decided !== null}<EventLink seq={decided.seq} words={m.at_event({ seq: decided.seq })} />{/if}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    max-width: 44rem;
  }
  li {
    gap: var(--s-1) var(--s-3);
  }
</style>
