<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { MatchView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { listed, sentenceGap } from '../../ui/words/text.ts';
  import ResultHeader from '../dawn/ResultHeader.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import BestMoment from './BestMoment.svelte';
  import { hasWinner, ladderHeadline, lastTurnWords, nameIn } from '../model/match-words.ts';
  import MatchLadder from './MatchLadder.svelte';
  import WinnersBanner from './WinnersBanner.svelte';

  /** The ladder between two turns. After the last, it also has the best guesser and the best moment. */
  let { model, view, match, children }: RoomProps & { match: MatchView; children: Snippet } = $props();

  const note = $derived(lastTurnWords(view, match));
  const { guessers, isOver, ladder } = $derived(match);
  const winners = $derived(ladder.filter(({ place }) => place === 1).map(({ member }) => nameIn(view, member)));
</script>

<section class="match">
  <div class="head"><ResultHeader headline={ladderHeadline(view, match)} /></div>
  <div class="ladder">
    {#if hasWinner(match)}<WinnersBanner names={listed(winners)} />{/if}
    <MatchLadder {view} {match} />
  </div>
  <div class="rest stack-2 one-column">
    {#if note !== ''}<p class="small breaks">{note}</p>{/if}
    {#if isOver && guessers !== null}
      {const names = $derived(listed(guessers.members.map((member) => nameIn(view, member))))}
      <p class="small breaks">
        <b>{m.match_guesser({ count: guessers.members.length })}</b>{sentenceGap()}{m.match_guessed({
          names,
          right: guessers.right,
          made: guessers.made,
        })}
      </p>
    {/if}
    {#if isOver && ladder[0] !== undefined}
      {#key ladder[0].session}<BestMoment {model} {view} turn={ladder[0]} />{/key}
    {/if}
    <div class="stack-1 one-column screen-only">{@render children()}</div>
  </div>
</section>

<style>
  .match {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-2);
    margin-top: calc(-1 * var(--s-2));
  }
  .ladder {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-1);
  }
  @media (min-width: 62rem) {
    .match {
      grid-template: 'ladder head' auto 'ladder rest' 1fr / minmax(0, 1fr) 24rem;
      gap: var(--s-5);
      margin-top: 0;
    }
    .head {
      grid-area: head;
    }
    .ladder {
      grid-area: ladder;
    }
    .rest {
      grid-area: rest;
      align-content: start;
      gap: var(--s-4);
    }
  }
</style>
