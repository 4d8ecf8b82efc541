<script lang="ts">
  import { acceptorOf, proposerOf } from '../../../shared/game/seats.ts';
  import {
    nextNumber,
    officerIn,
    repliesNeeded,
    wishOf,
    type Move,
    type Position,
    type Setup,
  } from '../../../shared/paxos/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import Term from '../../parts/Term.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import { proposalLabel, reportLabel } from './words.ts';
  import { capitalised } from '../../words/text.ts';
  import type { Offer } from '../../puzzles/kit.ts';
  import MoveButton from '../../puzzles/MoveButton.svelte';

  let { setup, position, officer, offer }: { setup: Setup; position: Position; officer: number; offer: Offer<Move> } =
    $props();

  const { plan } = $derived(setup);
  const { n, value, heard, isCut } = $derived(officerIn(position, officer));
  const who = $derived(seatLabel(proposerOf(officer)));
  const start = $derived(offer({ kind: 'start', officer }));
  const cut = $derived(offer({ kind: 'cut', officer }));
  const wish = $derived(m.puzzle_wants({ value: wishOf(officer) }));
</script>

<li>
  {#if cut?.press}
    <div class="power">
      <MoveButton offered={cut} look="power" label={m.puzzle_cut_label({ who })}>{m.puzzle_cut()}</MoveButton>
    </div>
  {/if}
  <div class="tent" style:--replies={repliesNeeded(setup)}>
    <svg class="roof a{officer}" viewBox="0 0 40 16" aria-hidden="true">
      <path d="M2 16L20 1L38 16M20 1L16 16M20 1L24 16" />
    </svg>
    <p><Emblem army={officer} /><b>{capitalised(who)}</b><span class="term"><Term of="proposer" /></span></p>
    {#if isCut}
      <p class="bold fault-text">{m.puzzle_is_cut()}</p>
    {:else if start !== null && n === 0}
      <MoveButton offered={start} look="start" label={m.puzzle_start_label({ who, wish })}>
        <b>{m.puzzle_start()}</b><span>{wish}</span>
      </MoveButton>
    {:else if start !== null}
      {@const next = nextNumber(setup, position, officer)}
      <MoveButton offered={start} look="start" label={m.puzzle_retry_label({ who, n: next })}>
        <b>{m.puzzle_retry({ n: next })}</b>
      </MoveButton>
    {:else if n === 0}
      <p class="late muted">{m.puzzle_late()}</p>
    {:else}
      <p>
        {#if value === null}{m.puzzle_replies({ n, got: heard.length, count: repliesNeeded(setup) })}
        {:else}<span class="hidden">{m.puzzle_proposes()}</span><b class="hand">
            {proposalLabel(plan, { n, value })}
          </b>{/if}
      </p>
      <ul class="heard muted">
        {#each heard as report, index (index)}
          <li>
            <Emblem army={report.general} />
            <span class="hidden">{m.puzzle_reported({ who: seatLabel(acceptorOf(report.general)) })}</span>
            {reportLabel(plan, report.accepted)}
          </li>
        {/each}
      </ul>
    {/if}
  </div>
</li>

<style>
  li {
    position: relative;
  }
  .tent {
    position: relative;
    max-width: 13em;
    min-height: max(1.7em + var(--touch) + 4px, 3.5em + var(--replies) * 1.35em);
    margin: 0 auto;
    padding: 2px 4px 0;
  }
  .roof {
    position: absolute;
    bottom: calc(100% - 1px);
    left: calc(50% - 1.6em);
    width: 3.2em;
    fill: var(--paper);
    stroke: currentColor;
    stroke-width: 1.4;
    stroke-linejoin: round;
  }
  p,
  .heard,
  .heard li {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0 0.3em;
    white-space: nowrap;
  }
  p {
    min-height: 1.6em;
  }
  .late {
    white-space: normal;
    text-align: center;
  }
  .heard {
    flex-wrap: wrap;
    column-gap: 0.7em;
  }
  .tent :global(.emblem) {
    width: 1.4em;
    height: 1.4em;
  }
  .heard :global(.emblem) {
    width: 1.25em;
    height: 1.25em;
  }
  .hand {
    font-size: 1.2em;
    line-height: 1.1;
  }
  .power {
    position: absolute;
    bottom: calc(100% + 4px);
    left: calc(50% + 1.8em);
  }
  @media (width < 60rem) {
    .term {
      display: none;
    }
  }
</style>
