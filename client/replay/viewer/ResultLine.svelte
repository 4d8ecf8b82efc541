<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import type { Position } from './position.svelte.ts';
  import { sentenceGap, sentences } from '../../ui/words/text.ts';

  /** How the game ended, and why. The verdict has the cause in full. `withheld`: the reader mustn't know yet. */
  let { position, withheld }: { position: Position; withheld: boolean } = $props();

  const cast = castHere();
  const { game, story, track } = $derived(position);
  const { correction } = $derived(game);
</script>

<div class="breaks" aria-live="polite">
  {#if track.log !== null}
    <h2>{correction ? m.why_corrected({ result: '' }) : ''}{m.replay_seen_by({ who: cast.label(track.log.seat) })}</h2>
    <p>{m.replay_only_own({ who: cast.label(track.log.seat) })}</p>
  {:else if withheld}
    <p>{m.replay_result_later()}</p>
  {:else if story === null}
    <p>{game.failed ? m.replay_judge_failed() : m.judging_short()}</p>
  {:else if correction !== null}
    {@const before = correction.played.story(cast)?.headline.words ?? ''}
    <h2>{(correction.line.fault?.world ? m.why_dry : m.why_corrected)({ result: story.headline.words })}</h2>
    <p>
      {#if correction.count > 1}{m.why_several({ count: correction.count })}{/if}{sentenceGap()}{before ===
      story.headline.words
        ? m.why_same_result()
        : m.why_played_result({ result: before })}
    </p>
  {:else}
    <h2 class:fault-text={story.upset === 'broken'}>{story.headline.words}</h2>
    <p data-cuts>{sentences(story.cause.map(cast.sentence))}</p>
  {/if}
</div>

<style>
  div {
    flex: 1;
    min-width: 0;
  }
  h2 {
    font: 700 var(--text-4) / 1.2 var(--font-display);
  }
  p {
    color: var(--ink-2);
    font-size: var(--text-1);
    line-height: 1.3;
  }
  @media screen {
    [data-cuts] {
      display: -webkit-box;
      overflow: hidden;
      -webkit-box-orient: vertical;
      -webkit-line-clamp: 2;
      line-clamp: 2;
    }
  }
  @media (max-width: 600px), (max-height: 500px) {
    h2 {
      font-size: var(--text-2);
    }
    [data-cuts] {
      -webkit-line-clamp: 1;
      line-clamp: 1;
    }
  }
</style>
