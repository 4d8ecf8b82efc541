<script lang="ts">
  import { GENERALS, NAMES, type Each, type Id } from '#shared/protocols/raft/position.ts';
  import { m } from '#messages';
  import Crest from '../board/Crest.svelte';
  import { FLIGHT, TIMEOUT_RANGE } from './split-vote.ts';

  /** Each general's election timer, as a bar that fills. A band marks the time that the first request is on the road. */
  interface Props {
    waits: Each<number>;
    /** The milliseconds since the timers started. */
    clock: number;
    /** Lets the student drag the end of each bar. */
    onset: ((id: Id, wait: number) => void) | undefined;
  }
  let { waits, clock, onset }: Props = $props();

  const span = $derived(Math.max(TIMEOUT_RANGE.most, ...waits) + FLIGHT);
  const first = $derived(Math.min(...waits));
  const share = (ms: number): string => `${(100 * Math.max(0, ms)) / span}%`;
</script>

<div class="timers">
  {#each GENERALS as id (id)}
    {const label = $derived(m.raft_split_timer({ who: NAMES[id] }))}
    <Crest {id} name={NAMES[id]} />
    <div class="lane a{id + 1}">
      <span class="flight" style:left={share(first)} style:width={share(Math.min(FLIGHT, clock - first))}></span>
      <span class="bar" style:width={share(waits[id])}></span>
      <span class="bar spent" style:width={share(Math.min(clock, waits[id]))}></span>
      {#if onset}
        <input
          type="range"
          min={TIMEOUT_RANGE.least}
          max={TIMEOUT_RANGE.most}
          step="10"
          value={waits[id]}
          aria-label={label}
          style:--from={share(TIMEOUT_RANGE.least)}
          style:--length={share(TIMEOUT_RANGE.most - TIMEOUT_RANGE.least)}
          oninput={({ currentTarget }) => onset(id, Number(currentTarget.value))}
        />
        <span class="grip" style:left={share(waits[id])} aria-hidden="true">‹›</span>
      {:else}
        <span class="hidden">{label}</span>
      {/if}
    </div>
    <span>{m.raft_split_ms({ wait: waits[id] })}</span>
  {/each}
  <small class={{ unused: clock <= first }} style:margin-right={share(span - first - FLIGHT)}>
    {m.raft_split_flight()}
  </small>
</div>

<style>
  .timers {
    --crest: 1.7em;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    column-gap: var(--s-2);
    padding: var(--s-1) var(--s-3);
    border-block: 1px solid var(--edge);
    background: var(--raised);
    font-variant-numeric: tabular-nums;
  }
  .lane {
    position: relative;
    display: flex;
    align-items: center;
    height: 2.75rem;
    background: linear-gradient(var(--edge), var(--edge)) center / 100% 2px no-repeat;
    forced-color-adjust: none;
  }
  .lane > * {
    position: absolute;
  }
  .flight {
    height: 100%;
    background: var(--ruling);
  }
  .bar {
    height: 0.8em;
    border: 1px solid var(--army);
    border-radius: var(--r-round);
    background: var(--paper);
  }
  .spent {
    border: 0;
    background: var(--army);
  }
  input {
    left: calc(var(--from) - 0.5rem);
    width: calc(var(--length) + 1rem);
    height: 100%;
    margin: 0;
    padding: 0;
    opacity: 0;
    cursor: ew-resize;
  }
  .grip {
    width: 1.8em;
    margin-left: -0.9em;
    border-radius: var(--r-round);
    background: var(--army);
    box-shadow: var(--lift-1);
    color: var(--paper);
    font-weight: 700;
    line-height: 1.8;
    text-align: center;
    pointer-events: none;
  }
  input:focus-visible + .grip {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  small {
    grid-column: 2;
    justify-self: end;
    padding-inline: var(--s-1);
    background: var(--ruling);
    font-size: 0.86em;
    line-height: 1.3;
    white-space: nowrap;
  }
  .unused {
    visibility: hidden;
  }
</style>
