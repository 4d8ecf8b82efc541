<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import type { Position } from './position.svelte.ts';
  import { sentences } from '../../ui/words/text.ts';

  /** How the game ended, and why. The verdict has the cause in full. `withheld`: the reader mustn't know yet. */
  interface Props {
    position: Position;
    withheld: boolean;
    isEmptyBoard: boolean;
    /** Stands in for the cause while an empty board's game is open. */
    invitation?: string;
  }
  let { position, withheld, isEmptyBoard, invitation = '' }: Props = $props();

  const cast = castHere();
  const { game, story, track } = $derived(position);
  const side = $derived(isEmptyBoard ? null : game.side);
  const corrects = $derived(side?.line.corrects ?? []);

  function titled(result: string): string {
    if (side === null) return result;
    if (corrects.length === 0) return m.line_result({ result });
    const isDry = side.played.account?.blame.some(({ seq, world }) => world && corrects.includes(seq));
    return (isDry ? m.why_dry : m.why_corrected)({ result });
  }

  const details = $derived.by(() => {
    if (side === null)
      return game.isOpen && story?.upset !== 'broken' ? [invitation] : (story?.cause.map(cast.sentence) ?? []);
    const before = side.played.result(cast);
    const change = corrects.length === 0 && game.firstChange;
    return [
      before === game.result(cast)
        ? m.why_same_result()
        : m.dawn_sentence({ words: m.why_played_result({ result: before }) }),
      change && m.line_change({ move: game.lines('all').indexOf(change), words: game.words(change, 'all', cast) }),
      corrects.length > 1 && m.why_several({ count: corrects.length }),
    ];
  });
</script>

<div class="breaks" aria-live="polite">
  {#if track.log !== null}
    <h2>{titled(m.replay_seen_by({ who: cast.label(track.log.seat) }))}</h2>
    <p>{m.replay_only_own({ who: cast.label(track.log.seat) })}</p>
  {:else if withheld}
    <p>{m.replay_result_later()}</p>
  {:else if story === null}
    <p>{game.failed ? m.replay_judge_failed() : m.judging_short()}</p>
  {:else}
    <h2 class:fault-text={story.upset === 'broken'}>{titled(game.result(cast))}</h2>
    <p class:plain={side === null} data-cuts>{sentences(details)}</p>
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
    .plain {
      -webkit-line-clamp: 1;
      line-clamp: 1;
    }
  }
</style>
