<script lang="ts">
  import type { Slide } from '../../../../shared/class/model/plan.ts';
  import { game } from '../../../../shared/protocols/raft/moves.ts';
  import { SOUND } from '../../../../shared/protocols/raft/questions/question.ts';
  import Logs from '../puzzles/Logs.svelte';
  import { turnWords } from '../puzzles/words.ts';
  import { lecture } from './lecture.ts';

  /** The logs after `beat` moves of a slide's story, and the last of those moves in words. */
  let { slide, beat }: { slide: Slide; beat: number } = $props();

  const { before, moves } = $derived(lecture.slides[slide].story ?? { before: [], moves: [] });
  const positions = $derived(game.positionsOf(SOUND, game.movesNamed(SOUND, [...before, ...moves.slice(0, beat)])));
</script>

<div class="story">
  <div aria-live="off"><Logs generals={positions.at(-1)?.generals ?? []} /></div>
  <p aria-live="polite">{beat > 0 ? turnWords(SOUND, positions) : ''}</p>
</div>

<style>
  .story {
    display: grid;
    align-content: center;
    gap: 0.75em;
    font-size: max(1rem, 0.85em);
  }
  p {
    min-height: 3.9em;
    font-size: max(1rem, 0.9em);
  }
</style>
