<script lang="ts">
  import { armyOf } from '../../shared/paxos/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import Seal from '../parts/Seal.svelte';
  import { seatLabel } from '../words/judge.ts';
  import { kindWords, letterLabel, letterWords } from '../words/letters.ts';
  import type { Round } from './rounds.ts';

  /** Shows the replies of one round: a slot for each reply, and a dashed slot for generals without one. */
  interface Props {
    round: Round;
    /** The reply that was opened last. */
    reading: string;
    heading: HTMLElement | undefined;
  }
  let { round, reading, heading = $bindable() }: Props = $props();

  const laid = $derived(
    round.places.flatMap(({ general, reply, copied }) => (reply === null ? [] : [{ general, reply, copied }])),
  );
  const empty = $derived(round.places.filter(({ asked, reply }) => asked && reply === null));
  /** Generals without an opened reply. An unopened reply is listed apart from no reply. */
  const without = $derived([
    { places: empty.filter(({ sealed }) => sealed), words: m.table_sealed() },
    { places: empty.filter(({ sealed }) => !sealed), words: m.table_no_answer() },
  ]);
</script>

<ul aria-label={m.table_replies({ letter: letterLabel(round.letter) })} class:many={round.places.length > 3}>
  {#each laid as { general, reply, copied } (general)}
    {@const who = seatLabel(general)}
    <li class="laid">
      {#if reply.id === reading}
        <h2 class="hidden" tabindex="-1" bind:this={heading}>{who}: {letterWords(reply)}</h2>
      {:else}
        <span class="hidden">{who}: {letterWords(reply)}</span>
      {/if}
      <span class="says" class:new={reply.id === reading} aria-hidden="true">
        <Seal army={armyOf(general)} />
        <b>{kindWords(reply.kind)} {reply.n}</b>
        {#if reply.kind === 'promise' && reply.accepted !== null}
          <small>{m.table_had_accepted()}</small><b>({reply.accepted.n}, {reply.accepted.value})</b>
        {:else if reply.kind === 'promise'}
          <small>{m.table_had_nothing()}</small>
        {:else if reply.kind === 'accepted'}
          <b>{reply.value}</b>
        {:else}
          <small>{m.table_had_promised({ n: reply.promised })}</small>
        {/if}
        {#if copied}<small>{m.table_copied()}</small>{/if}
      </span>
    </li>
  {/each}
  {#each without.filter(({ places }) => places.length > 0) as { places, words } (words)}
    <li class="empty muted">
      {#each places as { general } (general)}
        <span class="hidden">{seatLabel(general)}</span><Emblem army={armyOf(general)} />
      {/each}
      <span>{words}</span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    gap: 0.6rem;
    padding-top: 0.9rem;
  }
  .many {
    flex-wrap: wrap;
  }
  .laid {
    flex: 1 1 5.5rem;
    min-width: 0;
  }
  .says {
    display: grid;
    justify-items: center;
    align-content: start;
    height: 100%;
    padding: 0 0.15rem 0.6rem;
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow: var(--lift-2);
    text-align: center;
  }
  .says > :global(.seal) {
    width: 2.1rem;
    height: 2.1rem;
    margin-top: -0.9rem;
  }
  .new {
    animation: open var(--t-move) var(--ease);
  }
  b {
    font: 700 1.0625rem / 1.3 var(--font-display);
    font-variant-numeric: lining-nums tabular-nums;
  }
  small {
    color: var(--ink-2);
    font-size: 0.875rem;
    line-height: 1.25;
  }
  .empty {
    display: flex;
    flex: 0 1 auto;
    flex-flow: column wrap;
    align-items: center;
    justify-content: center;
    gap: 0.3rem;
    min-width: 4rem;
    padding: 0.3rem 0.4rem;
    border: 1.5px dashed var(--line);
    border-radius: var(--r-paper);
    font-size: 0.875rem;
    line-height: 1.2;
    text-align: center;
  }
  .many .empty {
    flex: 1 1 100%;
    flex-direction: row;
  }
  @keyframes open {
    from {
      opacity: 0;
      transform: scaleY(0.8);
    }
  }
</style>
