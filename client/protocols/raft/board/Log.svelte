<script lang="ts">
  import { m } from '#messages';
  import { logUnit } from './log-unit.ts';
  import { termColour, placeName } from './places.ts';
  import type { ServerView } from './view.ts';

  /** One log, as the Raft paper draws it. A gold band runs under what the server has committed, up to its commit line. */
  interface Props {
    server: ServerView;
    steps: readonly number[];
    /** The width of a step in ems, which decides how much an entry spells out. */
    room: number;
    parting: number | undefined;
  }
  let { server, steps, room, parting }: Props = $props();
  const unit = logUnit();

  // The step widths, in ems, from which each of these labels fits.
  const PLACE = 2.9;
  const TERM = 3.6;
  const COMMITTED = 4.9;
  const WENT = 6;

  const { log, route, outage, isLogPartial = false } = $derived(server);
</script>

<ol class={['equal-columns', { banded: route, down: outage === 'down', tight: room < TERM }]}>
  {#each steps as step, index (step)}
    {const entry = $derived(log[step - 1])}
    {const reached = $derived(route?.[step - 1])}
    {const isLast = $derived(step === route?.length)}
    <li aria-hidden={!entry && !reached && !isLogPartial}>
      <span class="hidden">{m.raft_board_step({ unit, step })}</span>
      {#key `${entry?.term} ${entry?.place}`}
        <p
          class={{ entry, unknown: !entry && isLogPartial, 'no-op': entry?.place === null }}
          style:background-color={entry && termColour(entry.term)}
        >
          {#if entry}
            <small class={{ hidden: room < TERM }}>{m.raft_board_term({ term: entry.term })}</small>
            {#if room < TERM}<strong aria-hidden="true">{entry.term}</strong>{/if}
            <b class={{ hidden: room < PLACE }}>{placeName(entry)}</b>
          {:else if isLogPartial}
            <b aria-hidden="true">?</b><span class="hidden">{m.raft_board_unknown()}</span>
          {/if}
        </p>
      {/key}
      {#if reached && (step === parting || reached.place !== entry?.place)}
        {const place = $derived(placeName(reached))}
        <span class={['band broken', { parted: step === parting }]}>
          <span class={{ hidden: room < WENT }}>{m.raft_board_marched({ place })}</span>
          {#if room < WENT && room >= PLACE}<span aria-hidden="true">{place}</span>{/if}
        </span>
      {:else if reached}
        {const isCramped = $derived((index + 1) * room < COMMITTED)}
        <span class="band">
          <span class={{ hidden: !isLast || (isCramped && room < TERM), beyond: isLast && isCramped && room >= TERM }}>
            {m.raft_board_committed()}
          </span>
        </span>
      {/if}
      {#if isLast}
        <span class="commit-line">
          <svg aria-hidden="true"><use href="#lozenge" /></svg>
        </span>
      {/if}
    </li>
  {/each}
  {#if !isLogPartial && log.length > 0 && steps.every((step) => step > log.length)}
    <li class="behind"><small>{m.raft_board_ends({ unit, step: log.length })}</small></li>
  {/if}
</ol>

<style>
  ol {
    position: relative;
    grid-area: log;
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: 0 0.12em;
    white-space: nowrap;
  }
  .behind {
    position: absolute;
    top: 0.8em;
    left: 0.4em;
    color: var(--ink-2);
  }
  .banded li {
    padding-bottom: 1em;
  }
  p {
    display: grid;
    place-content: center;
    min-height: 2.55em;
    border: 1px dashed var(--edge);
    border-radius: 0.3em;
    text-align: center;
  }
  .entry {
    border: 1px solid var(--on-bright);
    color: var(--on-bright);
    animation: written var(--t-seal) var(--ease);
  }
  .unknown {
    border-style: solid;
    background: var(--valley);
    color: var(--on-valley-2);
  }
  .down p {
    background-image: repeating-linear-gradient(135deg, transparent 0 5px, rgb(110 110 110 / 0.3) 5px 7px);
  }
  small {
    font-size: 0.88em;
  }
  b {
    font: 700 1.2em var(--font-display);
  }
  .tight b {
    font-size: 0.9em;
  }
  .no-op {
    border-radius: 1em;
  }
  .no-op b {
    font: 0.88em var(--font-body);
  }
  .band {
    position: absolute;
    inset: auto 0 0;
    height: 1.25em;
    background: var(--chosen);
    color: var(--on-bright);
    font-size: 0.82em;
  }
  /* The label may extend back over the earlier steps. */
  .band span {
    position: absolute;
    right: 0.35em;
  }
  .band .beyond {
    inset: 0 auto 0 0;
    z-index: 2;
    padding-inline: 0.1em 0.3em;
    border-radius: 0 1em 1em 0;
    background: var(--chosen);
  }
  .broken {
    background: var(--violation);
    color: var(--paper);
  }
  .commit-line {
    position: absolute;
    z-index: 1;
    inset: 0 -0.14em 0 auto;
    width: 0.28em;
    background: var(--chosen);
  }
  .band,
  .commit-line {
    forced-color-adjust: none;
  }
  svg {
    position: absolute;
    top: -0.3em;
    left: -0.36em;
    width: 1em;
    height: 1em;
  }
  @keyframes written {
    from {
      opacity: 0;
      transform: translateX(1.5em);
    }
  }
</style>
