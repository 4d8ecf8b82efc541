<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
  import type { Seat } from '../../../shared/game/seats.ts';
  import { filmOf } from '../../../shared/paxos/replay/film.ts';
  import { endsOnChoice, insightOf, reasonOf } from '../../../shared/paxos/replay/reasons.ts';
  import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
  import { attackWords, insightWords, reasonWords, unconfirmedWords } from '../words/outcome.ts';
  import Film from './Film.svelte';
  import ResultHeader from '../../room/ResultHeader.svelte';
  import type { Headline } from '../../words/protocol-words.ts';

  /** The end of a game: the reader's result, the film, what decided the game and whether the reader could have known. */
  interface Props {
    headline: Headline;
    verdict: Verdict;
    /** Null if the reader may not have the record. Undefined while it loads. */
    index: SessionIndex | null | undefined;
    seat: Seat | null;
    /** The game had only announcements, so the reader may not know any Paxos terms yet. */
    plain: boolean;
    /** Nothing was chosen, as the lesson intends, so nobody is named as the cause. */
    intended?: boolean;
    /** Follows the headline. On a phone it comes before the film. */
    lead: Snippet;
    children?: Snippet;
  }
  let { headline, verdict, index, seat, plain, intended = false, lead, children }: Props = $props();

  const facts = $derived.by(() => {
    const reason = reasonOf(index ?? null, verdict, seat);
    if (plain) return unconfirmedWords(verdict.battle, reason, seat);
    const insight = seat === null ? null : insightOf(index ?? null, verdict, seat);
    return [
      ...(index && endsOnChoice(index) ? [] : attackWords(verdict)),
      ...(intended ? [] : reasonWords(reason, seat)),
      ...(insight === null ? [] : [insightWords(insight)]),
    ];
  });
</script>

<div class="ending">
  <div class="stack-3">
    <ResultHeader {headline} />
    {@render lead()}
  </div>
  <div class="battle stack-1">
    <div class="film">
      {#if index !== undefined}
        {#key index}
          <Film film={filmOf(index)} battle={verdict.battle} armies={verdict.battle.armies.length} {seat} />
        {/key}
      {/if}
    </div>
    {#each facts as words (words)}<p class="large">{words}</p>{/each}
  </div>
  {#if children !== undefined}<div class="stack-4">{@render children()}</div>{/if}
</div>

<style>
  .ending {
    display: grid;
    gap: var(--s-4) var(--s-6);
    align-items: start;
  }
  .film {
    display: grid;
    height: min(27rem, 52svh);
  }
  .film > :global(*) {
    min-height: 0;
  }
  @media (max-width: 900px) {
    /* From edge to edge. */
    .film :global(.valley) {
      margin: 0 calc(-1 * var(--s-4));
    }
  }
  @media screen and (min-width: 901px) {
    .ending {
      grid-template-rows: auto 1fr;
      grid-template-columns: minmax(0, 1fr) minmax(0, 1.15fr);
    }
    .battle {
      grid-row: 1 / span 2;
      grid-column: 2;
    }
    .film {
      height: min(32rem, 64svh);
    }
  }
  @media print {
    .film {
      display: none;
    }
  }
</style>
