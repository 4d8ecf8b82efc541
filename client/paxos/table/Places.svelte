<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import type { Reply } from '../../../shared/paxos/letters.ts';
  import { armyOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import Term from '../../parts/Term.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import { ballotLabel, kindWords, letterLabel, letterWords, pairLabel } from '../words/letters.ts';
  import { hasReply, stalePlaces, type Round } from './rounds.ts';
  import Replies from '../../table/Replies.svelte';

  /**
   * Shows the replies of an officer's newest round: a slot for each reply, and a dashed slot for generals without one.
   * Stale replies are listed apart. Shows nothing until a reply has been opened.
   */
  interface Props {
    view: PlayerView;
    /** Newest first. */
    rounds: readonly Round[];
    /** The reply that was opened last. */
    reading: string;
    heading: HTMLElement | undefined;
  }
  let { view, rounds, reading, heading = $bindable() }: Props = $props();

  const id = $props.id();
  const [round] = $derived(rounds);
  const stale = $derived(stalePlaces(view, rounds, reading));
  const replies = $derived(
    round?.places.flatMap(({ reply, arrivals }) => (reply === null ? [] : [{ letter: reply, arrivals }])) ?? [],
  );
  const empty = $derived(round?.places.filter(({ asked, reply }) => asked && reply === null) ?? []);
  /** Generals without an opened reply. An unopened reply is listed apart from no reply. */
  const without = $derived([
    { seats: empty.flatMap(({ general, sealed }) => (sealed ? [general] : [])), words: m.table_sealed() },
    { seats: empty.flatMap(({ general, sealed }) => (sealed ? [] : [general])), words: m.table_no_answer() },
  ]);
</script>

{#snippet spoken(reply: Reply)}
  {#if reply.id === reading}
    <h2 class="hidden" tabindex="-1" bind:this={heading}>{seatLabel(reply.from)}: {letterWords(reply)}</h2>
  {:else}
    <span class="hidden">{seatLabel(reply.from)}: {letterWords(reply)}</span>
  {/if}
{/snippet}

{#if round !== undefined && (hasReply(round) || stale.length > 0)}
  <div class="stack-2">
    <p class="eyebrow">
      <span id="{id}-round">{m.table_replies({ letter: letterLabel(round.letter) })}</span><Term
        of={round.letter.kind === 'prepare' ? 'promise' : 'accepted'}
      />
    </p>
    <Replies {replies} {without} labelledby="{id}-round" many={round.places.length > 3} {spoken}>
      {#snippet says(reply: Reply)}
        <b>{kindWords(reply.kind)} {ballotLabel(reply.n)}</b>
        {#if reply.kind === 'promise' && reply.accepted !== null}
          <small>{m.table_had_accepted()}</small><b>({pairLabel(reply.accepted)})</b>
        {:else if reply.kind === 'promise'}
          <small>{m.table_had_nothing()}</small>
        {:else if reply.kind === 'accepted'}
          <b>{reply.value}</b>
        {:else}
          <small>{m.table_had_promised({ n: reply.promised })}</small>
        {/if}
      {/snippet}
    </Replies>
    {#if stale.length > 0}
      <div class="earlier">
        <p class="eyebrow" id="{id}-stale">{m.table_earlier_replies()}</p>
        <ul aria-labelledby="{id}-stale">
          {#each stale as { general, reply, arrivals } (general)}
            {#if reply !== null}
              <li class="stale" class:copied={arrivals > 1}>
                {@render spoken(reply)}
                <Emblem army={armyOf(general)} /><b aria-hidden="true">{letterLabel(reply)}</b>
                {#if arrivals > 1}<small class="copies">{m.general_copies({ count: arrivals })}</small>{/if}
              </li>
            {/if}
          {/each}
        </ul>
      </div>
    {/if}
  </div>
{/if}

<style>
  /* A second sheet shows behind a letter that arrived more than once. */
  .copied {
    box-shadow:
      0 0 0 1px var(--line),
      4px 4px 0 0 var(--slip),
      4px 4px 0 1px var(--line);
  }
  b {
    font: 700 1.0625rem / 1.3 var(--font-display);
    font-variant-numeric: lining-nums tabular-nums;
  }
  .copies {
    font-size: 0.875rem;
    font-style: italic;
  }
  .earlier,
  .earlier ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.3rem 0.5rem;
  }
  .stale {
    display: flex;
    align-items: center;
    gap: 0.35rem;
    padding: 0.2rem 0.5rem;
    border-radius: var(--r-paper);
    background: var(--sunk);
    color: var(--ink-2);
    animation: open var(--t-move) var(--ease);
  }
  @keyframes open {
    from {
      opacity: 0;
      transform: scaleY(0.8);
    }
  }
  @media (forced-colors: active) {
    .copied {
      outline: 4px double;
    }
  }
</style>
