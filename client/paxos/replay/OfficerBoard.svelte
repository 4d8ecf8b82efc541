<script lang="ts">
  import { acceptorOf, type Proposer } from '../../../shared/game/seats.ts';
  import type { OfficerStanding } from '../../../shared/paxos/replay/seat-at.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Panel from '../../parts/Panel.svelte';
  import SeatName from '../../parts/SeatName.svelte';

  /** Each officer's progress under its highest ballot number. In the game, only the officer's tally counts this. */
  interface Props {
    rows: readonly { readonly seat: Proposer; readonly standing: OfficerStanding }[];
    quorum: number;
  }
  let { rows, quorum }: Props = $props();

  function promiseWords({ army, accepted }: OfficerStanding['promises'][number]): string {
    const who = acceptorOf(army);
    return accepted === null
      ? m.replay_promise({ who })
      : m.replay_promise_report({ who, n: accepted.n, value: accepted.value });
  }
</script>

<Panel heading={m.replay_officers()} term="proposer">
  <ul>
    {#each rows as { seat, standing: { n, value, promises, proven } } (seat)}
      <li class="ruled">
        <SeatName who={seat} />
        {#if n === 0}<p class="quiet">{m.replay_no_number()}</p>
        {:else}
          <p>
            <b>{m.replay_number({ n })}</b>
            {m.replay_promises({ count: promises.length, quorum })}
            {#if promises.length > 0}<span class="small">{promises.map(promiseWords).join(m.list_comma())}</span>{/if}
          </p>
          {#if value !== null}
            <p>{proven ? m.replay_asks_proven({ value }) : m.replay_asks({ value })}</p>
          {/if}
        {/if}
      </li>
    {/each}
  </ul>
</Panel>
