<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { useCast } from '../../ui/parts/cast.ts';
  import { sentenceGap, sentences } from '../../ui/words/text.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import { sideLineQuestion } from './questions.ts';

  /** How the game ended, or a side line's question and its answer. `withheld`: the reader mustn't know the result yet. */
  let { position, withheld, isEmptyBoard }: { position: ReplayPosition; withheld: boolean; isEmptyBoard: boolean } =
    $props();

  const cast = useCast();
  const { game, story, track } = $derived(position);
  const side = $derived(isEmptyBoard ? null : game.side);
  const isBroken = $derived(story?.upset === 'broken' && (side === null || !game.isOpen));

  /** Notes on a side line's result, such as caveats and how it compares with the game as played. */
  const aside = $derived.by(() => {
    if (side === null) return '';
    const { played, line } = side;
    if (game.isOpen) return line.more ? m.line_more() : '';
    const first = game.firstChange?.first ?? 0;
    const mends = !line.corrects && played.account?.mistakes.some(({ seq }) => seq > first);
    const isSame = played.result(cast) === game.result(cast);
    const before = isSame ? m.why_same_result() : m.why_played_result({ result: played.result(cast) });
    return sentences([line.more ? m.line_more() : mends && m.line_mends(), before]);
  });
</script>

<div class="breaks" aria-live="polite">
  {#if track.log !== null}
    <h2>{m.replay_seen_by({ who: cast.label(track.log.seat) })}</h2>
    {#if side !== null}<p>{sideLineQuestion(side, cast)}</p>{/if}
  {:else if side !== null}
    <h2>{sideLineQuestion(side, cast)}</h2>
    {#if !withheld && story !== null}
      <p><b class:fault-text={isBroken}>{m.dawn_sentence({ words: game.result(cast) })}</b>{sentenceGap()}{aside}</p>
    {/if}
  {:else if withheld}
    <p>{m.replay_result_later()}</p>
  {:else if story === null}
    <p>{game.failed ? m.replay_judge_failed() : m.judging_short()}</p>
  {:else}
    <h2 class:fault-text={isBroken}>{game.result(cast)}</h2>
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
  }
</style>
