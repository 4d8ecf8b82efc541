<script lang="ts">
  import type { Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import type { PlayerHeader } from '#shared/engine/game/header.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import Aftermath from '../../ui/board/aftermath/Aftermath.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { pageProtocol } from '../../protocol.ts';
  import GameBoard from '../../replay/viewer/GameBoard.svelte';
  import { replayPartOf } from '../../replay/viewer/replay-part.ts';
  import type { Headline } from '../../ui/words/protocol-words.ts';
  import CreditList from './CreditList.svelte';
  import EndingColumns from './EndingColumns.svelte';
  import OwnMistake from './OwnMistake.svelte';
  import ResultHeader from './ResultHeader.svelte';
  import type { GameSummary } from '../../replay/viewer/summary.ts';
  import TeamStars from './TeamStars.svelte';
  import TurningPoints from './TurningPoints.svelte';
  import { sentences } from '../../ui/words/text.ts';

  /** The result of a game: its picture, one judgement and its cause, the stars, and what to do next. */
  interface Props {
    setting: Pick<PlayerHeader, 'protocol' | 'armies'>;
    /** Null if the reader may not have the record, or while it loads. */
    index: SessionIndex | null;
    summary: GameSummary;
    headline: Headline;
    cause: readonly string[];
    /** A protocol's own account of the game, which takes the place of the usual board. */
    board: Snippet | undefined;
    /** Whether to show stars and credits. A lesson has goals instead, and a battle has neither. */
    isScored: boolean;
    /** Gets the headline, for screen readers. */
    onjudge: (words: string) => void;
    lead: Snippet;
    children?: Snippet | undefined;
  }
  let { setting, index, summary, headline, cause, board, isScored, onjudge, lead, children }: Props = $props();

  const cast = useCast();
  const part = replayPartOf(pageProtocol());
  const standings = $derived(index && part.standings(index));
  const last = $derived(index?.seqs.at(-1) ?? 0);

  $effect(() => onjudge(headline.words));
</script>

<EndingColumns>
  <div class="stack-3">
    {#if summary.end}
      <div class="picture"><Aftermath {...summary.end} /></div>
    {/if}
    <ResultHeader {headline} />
    <OwnMistake words={summary.ownMistake} />
    {#if cause.length > 0}
      <p class="cause breaks">{sentences(cause.map(cast.sentence))}</p>
    {/if}
    <!-- A campaign is played for its stars, so there they come first. -->
    {#if isScored}
      <TeamStars stars={summary.stars} />
      <CreditList credits={summary.credits} />
    {/if}
    {@render lead()}
  </div>
  <div class="stack-4">
    {@render children?.()}
    <div class={['screen screen-only', { tall: board === undefined }]}>
      {#if board}
        {@render board()}
      {:else}
        <GameBoard {setting} standing={(seat) => standings?.(seat, last) ?? null} battle={summary.battle} />
      {/if}
    </div>
    <!-- With reduced motion the film is skipped, so the turning points are listed here instead. -->
    {#if prefersReducedMotion.current}<TurningPoints beats={summary.beats} />{/if}
    {#if summary.insight !== null}
      <p class="row-2"><Icon name="eye" />{summary.insight}</p>
    {/if}
  </div>
</EndingColumns>

<style>
  .picture {
    height: min(14rem, 30vw, 25vh);
  }
  .screen {
    border: 1px solid var(--edge);
  }
  .tall {
    height: 28rem;
  }
  @media (max-width: 36rem) {
    .picture {
      margin: calc(-1 * var(--s-4)) calc(-1 * var(--s-4)) 0;
    }
    .screen {
      margin: 0 calc(-1 * var(--s-4));
      border-width: 1px 0;
    }
  }
</style>
