<script lang="ts">
  import type { Reply } from '#shared/protocols/paxos/letters.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { ballotLabel, letterWords, pairSign } from '../words/letters.ts';
  import type { ReplyArrival } from './letters.ts';

  /** An officer's replies as they came, for the desk's line. A copy looks like any other, because counting is the player's job. */
  interface Props {
    arrivals: readonly ReplyArrival[];
    /** The officer's current number. A reply to any other shows its own. */
    n: number;
    /** The size of a majority. Null where the referee doesn't name it. */
    quorum: number | null;
  }
  let { arrivals, n, quorum }: Props = $props();

  const KINDS = {
    promise: { icon: 'write', word: m.cell_promised },
    accepted: { icon: 'check', word: m.cell_accepted },
    reject: { icon: 'close', word: m.cell_refused },
  } as const;
  /** A phone has room for the words of this many replies. More of them keep only their signs. */
  const FEW = 3;

  const cast = useCast();

  const reportOf = (reply: Reply): string =>
    reply.kind === 'promise' && reply.accepted !== null ? pairSign(reply.accepted) : '';
</script>

<span class={['replies', { many: arrivals.length > FEW }]}>
  {#each arrivals as { key, letter } (key)}
    {const { icon, word } = $derived(KINDS[letter.kind])}
    {const report = $derived(reportOf(letter))}
    <span class="hidden">{m.letter_arrived({ who: cast.label(letter.from), letter: letterWords(letter) })}</span>
    <span class={['slip', letter.kind]} aria-hidden="true">
      <span class="from"><Badge seat={letter.from} size="1.5em" /><Icon name={icon} /></span>
      {#if letter.n !== n}
        <span>{m.desk_reply_to({ number: ballotLabel(letter.n) })}</span>
      {:else if report !== ''}
        <b>{report}</b>
      {:else}
        <span class="word">{word()}</span>
      {/if}
    </span>
  {/each}
  {#if quorum !== null}
    <span class="hidden">{m.desk_needed({ quorum })}</span>
    <span class="needed" aria-hidden="true">
      <span class="from">
        {#each { length: quorum }}
          <svg viewBox="0 0 20 20"><path d="M3 2.5h14v8c0 4-4 6.5-7 8c-3-1.5-7-4-7-8z" /></svg>
        {/each}
      </span>
      {m.desk_majority()}
    </span>
  {/if}
</span>

<style>
  .replies {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    padding-top: 2px;
    gap: var(--s-1);
    font: 400 var(--text-1) / 1.15 var(--font-body);
  }
  /* The colours are those of the table's cells. */
  .slip {
    display: grid;
    place-content: center;
    justify-items: center;
    padding: 3px var(--s-1) 2px;
    white-space: nowrap;
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
    box-shadow: var(--lift-1);
    color: var(--on-gold);
  }
  .promise {
    background: #d5dcea;
  }
  .accepted {
    background: #fffdf7;
  }
  .reject {
    background: #3c4869;
    color: var(--on-valley);
  }
  .from {
    display: flex;
    align-items: center;
    gap: 2px;
  }
  .from :global(.icon) {
    width: 1.1em;
    height: 1.1em;
  }
  .needed {
    display: flex;
    align-self: center;
    align-items: center;
    gap: var(--s-1);
    margin-left: auto;
    white-space: nowrap;
    color: var(--ink-2);
  }
  /* It is written as an equation, because shields alone look like a gauge that never fills. */
  .needed svg {
    width: 1.25em;
    fill: currentColor;
  }
  @media (prefers-reduced-motion: no-preference) {
    .slip {
      animation: arrive var(--t-seal) var(--ease);
    }
  }
  @keyframes arrive {
    from {
      opacity: 0;
      transform: translateY(-2rem);
    }
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .many .word {
      display: none;
    }
  }
  @media (min-width: 62rem) {
    .replies {
      gap: var(--s-2);
      font-size: var(--text-2);
    }
    .slip {
      padding-inline: var(--s-3);
    }
    .needed {
      margin-left: var(--s-2);
    }
  }
</style>
