<script lang="ts">
  import { STATE_OF } from '../../shared/two-phase-commit/letters.ts';
  import { outcomeOf, type Referee } from '../../shared/two-phase-commit/referee.ts';
  import { isInDoubt } from '../../shared/two-phase-commit/rules.ts';
  import { m } from '../i18n/generated/messages.js';
  import Panel from '../parts/Panel.svelte';
  import { provideCast } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import SeatName from '../parts/SeatName.svelte';
  import { outline } from '../../shared/two-phase-commit/outline.ts';
  import words, { stateWords } from './words.ts';
  import type { StateProps } from '../room/protocol-parts.ts';

  /** The outcome so far, and each seat's notebook beside what its letters bind it to. */
  let { referee }: StateProps<Referee> = $props();

  provideCast(() => ({ protocol: outline.id }));

  const outcome = $derived(outcomeOf(referee()));
  const rows = $derived(
    [...referee().seats.values()].map(({ seat, notebook: { state }, duty }) => {
      const owed = duty.decision === null ? (duty.promised ? 'prepared' : state) : STATE_OF[duty.decision];
      return { seat, state, owed, doubts: isInDoubt(duty), down: referee().messages.down.has(seat) };
    }),
  );
</script>

<Panel heading={m.watch_notebooks()} term="storage">
  <p class="outcome" class:fault-text={outcome === 'broken'}>{m.tpc_so_far({ outcome: words.outcome(outcome) })}</p>
  <ul>
    {#each rows as { seat, state, owed, doubts, down } (seat)}
      <li class="ruled line-1-2">
        <SeatName who={seat} />
        <span class="hand large">{stateWords(state)}</span>
        {#if doubts}<span class="chip"><Icon name="ask" />{m.tpc_in_doubt()}</span>{/if}
        {#if down}<span class="chip fault-text"><Icon name="warn" />{m.raid_down()}</span>{/if}
        {#if owed !== state}<span class="fault-text bold">{m.watch_owed({ duty: stateWords(owed) })}</span>{/if}
      </li>
    {/each}
  </ul>
</Panel>

<style>
  .outcome {
    padding-bottom: var(--s-2);
    font-weight: 600;
  }
  .hand {
    margin-left: auto;
  }
</style>
