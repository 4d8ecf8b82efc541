<script lang="ts">
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import { sentenceGap } from '../../ui/words/text.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import { alsoCorrectedWords, sideLineQuestion } from './questions.ts';

  /** How the game ended, or a side line's question and its answer. */
  interface Props {
    position: ReplayPosition;
    /** The reader mustn't know the result yet. */
    withheld: boolean;
    /** A side line's own result is told even so, as a presenter's audience sees it. */
    tellsAnswer?: boolean;
    isEmptyBoard?: boolean;
  }
  let { position, withheld, tellsAnswer = false, isEmptyBoard = false }: Props = $props();

  const cast = useCast();
  const { game, summary, track } = $derived(position);
  const side = $derived(isEmptyBoard ? null : game.side);
  const isBroken = $derived(summary?.upset === 'broken' && (side === null || !game.isOpen));

  /** The move that broke the game as played, to which its result leads. */
  const blamed = $derived(game.causes[0]?.seq);

  /** What else differs in a side line, apart from the one thing in its question. */
  const caveat = $derived.by(() => {
    if (side === null) return '';
    const { played, line } = side;
    if (line.more) return m.line_more();
    const causes = played.causes.map(({ seq }) => seq);
    if (line.corrects?.some((seq) => causes.includes(seq))) return alsoCorrectedWords(side, causes);
    const first = game.firstChange?.first ?? 0;
    const mends = !game.isOpen && !line.corrects && played.account?.mistakes.some(({ seq }) => seq > first);
    return mends ? m.line_mends() : '';
  });
  const comparison = $derived.by(() => {
    if (side === null || game.isOpen || withheld) return '';
    const result = side.played.result(cast);
    return result === game.result(cast) ? m.why_same_result() : m.why_played_result({ result });
  });
</script>

<div class="breaks" aria-live="polite">
  {#if track.log !== null}
    <h2>{m.replay_seen_by({ who: cast.label(track.log.seat) })}</h2>
    {#if side !== null}<p>{sideLineQuestion(side, cast)}</p>{/if}
  {:else if side !== null}
    <h2>{sideLineQuestion(side, cast)}</h2>
    {#if (tellsAnswer || !withheld) && summary !== null}
      <p>
        <b class={{ 'fault-text': isBroken }}>
          {m.dawn_sentence({ words: game.result(cast) })}
        </b>{sentenceGap()}{caveat}{caveat && sentenceGap()}<span class="comparison">{comparison}</span>
      </p>
    {/if}
  {:else if withheld}
    <p>{m.replay_result_later()}</p>
  {:else if summary === null}
    <p>{game.failed ? m.replay_judge_failed() : m.judging_short()}</p>
  {:else}
    <h2 class={{ 'fault-text': isBroken }}>
      {#if blamed === undefined}
        {game.result(cast)}
      {:else}
        <button
          class="bare-button"
          title={m.replay_to_blamed()}
          onclick={() => game.head.go(position.seqOfMoveAt(blamed))}
        >
          {game.result(cast)}
        </button>
      {/if}
    </h2>
    {#if game.isOpen && position.moves === 0}<p>{m.line_empty_words()}</p>{/if}
  {/if}
</div>

<style>
  div {
    flex: 1;
    min-width: 0;
  }
  h2 {
    font: 600 var(--text-4) / 1.15 var(--font-display);
  }
  button {
    min-height: 1.5rem;
    padding: 0;
    color: inherit;
    font: inherit;
    text-align: inherit;
    text-decoration: underline dotted 1px;
    text-underline-offset: 3px;
  }
  p {
    color: var(--ink-2);
    font-size: var(--text-2);
    line-height: 1.25;
  }
  b:not(.fault-text) {
    color: var(--ink);
  }
  @media (max-width: 36rem), (max-height: 500px) {
    h2 {
      font-size: var(--text-3);
    }
    p {
      font-size: var(--text-1);
    }
    /* The move list has the result of the game as played too. */
    .comparison {
      display: none;
    }
  }
</style>
