<script lang="ts">
  import { armyOf } from '../../shared/game/seats.ts';
  import type { PlayerView } from '../../shared/paxos/play/view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import { seatLabel } from '../words/judge.ts';
  import { letterLabel } from '../paxos/words/letters.ts';
  import { stateWords, type InLetter } from './inbox.ts';
  import { isReply } from '../paxos/table/rounds.ts';

  /** Lists received letters for rereading, and this player's claims and announcements. */
  interface Props {
    view: PlayerView;
    letters: readonly InLetter[];
    onopen: (id: string) => void;
  }
  let { view, letters, onopen }: Props = $props();

  const shown = $derived(letters.filter(({ letter, opened }) => !opened || !isReply(letter)));
  const announced = $derived([
    ...new Set(view.sent.flatMap((letter) => (letter.kind === 'announce' ? [letterLabel(letter)] : []))),
  ]);
</script>

<ul>
  {#each shown as entry (entry.letter.id)}
    {@const { letter, opened, arrivals } = entry}
    {@const who = seatLabel(letter.from)}
    <li>
      <button class="bare-button row-2" type="button" onclick={() => onopen(letter.id)}>
        <Emblem army={armyOf(letter.from)} />
        <b>{opened ? m.general_read_again({ letter: letterLabel(letter), who }) : m.general_open({ who })}</b>
        <span class="muted">
          {stateWords(entry)}{#if arrivals > 1}, {m.general_copies({ count: arrivals })}{/if}
        </span>
      </button>
    </li>
  {/each}
  {#each view.claims as { n, value }, i (i)}<li class="said">{m.officer_claimed({ n, time: value })}</li>{/each}
  {#each announced as words (words)}<li class="said">{m.table_announced({ words })}</li>{/each}
</ul>

<style>
  li {
    border-top: 1px solid var(--edge);
  }
  button {
    flex-wrap: wrap;
    gap: 0 0.6rem;
    width: 100%;
    min-height: 3rem;
    padding: 0.2rem 0;
    text-align: start;
  }
  b {
    font: 600 var(--text-3) / 1.25 var(--font-display);
  }
  span {
    margin-left: auto;
  }
  .said {
    padding: 0.6rem 0;
  }
</style>
