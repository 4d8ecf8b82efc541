<script lang="ts">
  import { acceptorOf, proposerOf } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { seatLabel } from '#client/ui/words/seats.ts';
  import { capitalised } from '#client/ui/words/text.ts';
  import { ballotLabel, kindWords } from '../words/letters.ts';
  import { chosenIn, LOG_REPLICAS, type SlotLog, type LogSlot } from './log.ts';

  /** Each general's notebook as a row of pages, above the round trips that each page has cost. */
  interface Props {
    log: SlotLog;
    nameOf: (order: string) => string;
    /** A general who hasn't answered the student, and whose open pages are therefore hidden. */
    unseen?: number | undefined;
    /** Names what tapping a page does, or returns null if it can't be tapped. Pages count from 0. */
    offerAt: (slot: number) => string | null;
    onpick: (slot: number) => void;
  }
  let { log, nameOf, unseen, offerAt, onpick }: Props = $props();

  /**
   * `promised`: the page is empty, and phase 1 is done. `chosen`: the general has accepted the chosen order, and
   * `learned`: the general also knows that it is chosen.
   */
  const STATES = {
    empty: m.replicas_empty,
    unseen: m.log_cell_unseen,
    promised: m.puzzle_promised,
    accepted: m.puzzle_vote,
    chosen: m.puzzle_vote_chosen,
    learned: m.puzzle_vote_chosen,
  };
  const PHASES = [
    [1, 'prepare'],
    [2, 'accept'],
  ] as const;

  function cellOf(slot: LogSlot, general: number): { state: keyof typeof STATES; text?: string; n?: number } {
    const known = slot.learned[general - 1] ?? null;
    const { promised = 0, accepted = null } = slot.notebooks[general - 1] ?? {};
    if (known !== null) return { state: 'learned', text: nameOf(known) };
    if (general === unseen) return { state: 'unseen', text: '?' };
    if (accepted === null) return promised === 0 ? { state: 'empty' } : { state: 'promised', n: promised };
    // A student who sees only the reports can't tell what is chosen.
    const isChosen = unseen === undefined && accepted.value === chosenIn(slot);
    return { state: isChosen ? 'chosen' : 'accepted', text: nameOf(accepted.value), n: accepted.n };
  }
</script>

{#snippet trip()}
  <svg class="trip" viewBox="0 0 24 18" role="img" aria-label={m.log_trip()}>
    <path d="M4 5.5h15l-4-3M20 12.5H5l4 3" />
  </svg>
{/snippet}

<table>
  <thead>
    <tr>
      <th scope="col" class="side">{m.log_slot()}</th>
      {#each log, at (at)}
        <th scope="col">
          {#if offerAt(at) !== null}
            <button class="button" aria-label={offerAt(at)} onclick={() => onpick(at)}>
              {at + 1}
            </button>
          {:else}
            {at + 1}
          {/if}
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each LOG_REPLICAS as general (general)}
      <tr>
        <th scope="row"><Badge seat={acceptorOf(general)} />{capitalised(seatLabel(acceptorOf(general)))}</th>
        {#each log as slot, at (at)}
          {const { state, text, n } = $derived(cellOf(slot, general))}
          <td>
            <span class="cell {state}">
              {text}
              {#if state === 'promised' && n}<Badge seat={proposerOf(n % LOG_REPLICAS.length)} />{/if}
              {#if n !== undefined}<small>{ballotLabel(n)}</small>{/if}
              <span class="hidden">{STATES[state]()}</span>
            </span>
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  <tfoot>
    <tr>
      <th scope="rowgroup" colspan={log.length + 1} class="label">{m.log_trips()}</th>
    </tr>
    {#each PHASES as [phase, kind] (phase)}
      <tr>
        <th scope="row">{kindWords(kind)}</th>
        {#each log as { trips }, at (at)}
          <td>
            {#if phase === 1 && trips.includes('onward')}
              <span
                class={['onward', { second: log.slice(0, at).some((slot) => slot.trips.includes('onward')) }]}
                style:--pages={log.length - at}
              >
                {@render trip()}
              </span>
            {/if}
            <span class="trips">
              {#each trips.filter((one) => one === phase), i (i)}
                {@render trip()}
              {/each}
            </span>
          </td>
        {/each}
      </tr>
    {/each}
  </tfoot>
</table>

<style>
  table {
    width: 100%;
    height: 100%;
    table-layout: fixed;
    border-collapse: collapse;
    background: var(--raised);
    box-shadow: var(--lift-1);
    font-size: var(--board-size);
  }
  table,
  table :global(*) {
    line-height: 1.15;
  }
  th,
  td {
    position: relative;
    padding: 3px 1px;
    text-align: center;
  }
  th {
    color: var(--ink-2);
    font-weight: 400;
  }
  tbody th {
    white-space: nowrap;
  }
  /* Room for the buttons, so that the rows stay in place. */
  thead th {
    height: calc(var(--touch) + 6px);
  }
  .button {
    width: 100%;
    min-width: 0;
    padding: 0;
  }
  .side {
    width: 5.3em;
  }
  th > :global(.badge) {
    display: block;
    margin-inline: auto;
  }
  tbody tr,
  tfoot tr {
    border-top: 1px solid var(--edge);
  }
  small {
    font-size: inherit;
    font-weight: 400;
  }
  .cell {
    display: grid;
    place-content: center;
    height: 3.8em;
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
    background: var(--notebook);
    font-weight: 700;
    transition: background var(--t-mark) var(--ease);
  }
  .cell > :global(.badge) {
    justify-self: center;
    width: 1.6em;
    height: 1.6em;
  }
  .empty,
  .unseen {
    border-color: var(--edge);
    background: none;
  }
  .promised {
    border-style: dashed;
    background: none;
    color: var(--ink-2);
  }
  .chosen,
  .learned {
    border-color: var(--chosen);
    background: var(--chosen-soft);
  }
  tfoot th {
    height: 2.2em;
  }
  tfoot .label {
    height: auto;
    font-weight: 700;
  }
  .trips {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 1px;
  }
  .trip {
    height: 1.5em;
    border-radius: var(--r-paper);
    background: var(--action);
    fill: none;
    stroke: var(--on-action);
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
    animation: trip var(--t-seal) var(--ease);
  }
  /* One prepare for all remaining pages is drawn as a bar across them. A later leader's bar goes below it. */
  .onward {
    position: absolute;
    bottom: 52%;
    left: 3px;
    width: calc(var(--pages) * 100% - 6px);
  }
  .second {
    top: 52%;
  }
  .onward .trip {
    display: block;
    width: 100%;
    height: 1em;
  }
  /* A duel's round trips fit in two rows. */
  .trips:has(> :nth-child(2)) .trip {
    height: 0.9em;
  }
  @keyframes trip {
    from {
      scale: 0 1;
    }
  }
  @media (forced-colors: active) {
    .empty,
    .unseen {
      border: 1px dotted GrayText;
    }
    .chosen,
    .learned {
      border: 4px double;
    }
    .trip {
      outline: 1px solid;
      stroke: CanvasText;
    }
  }
</style>
