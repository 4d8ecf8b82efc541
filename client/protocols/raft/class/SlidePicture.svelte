<script lang="ts">
  import type { Slide } from '#shared/class/meetings/agenda/agenda.ts';
  import { game } from '#shared/protocols/raft/moves.ts';
  import { UNLIMITED_RAFT } from '#shared/protocols/raft/questions/question.ts';
  import SlideBoard from '#client/learning/puzzles/SlideBoard.svelte';
  import { raftBoardPosition } from '../board/board-position.ts';
  import { boardViewOf } from '../puzzles/view.ts';
  import { turnWords } from '../puzzles/words.ts';
  import { CUT, lecture } from './lecture.ts';

  /** The board after `beat` moves of a slide's story, and the last of those moves in words. */
  let { slide, beat }: { slide: Slide; beat: number } = $props();

  const { before, moves } = $derived(lecture.slides[slide].animation ?? { before: [], moves: [] });
  const positions = $derived(
    game.positionsOf(UNLIMITED_RAFT, game.movesNamed(UNLIMITED_RAFT, [...before, ...moves.slice(0, beat)])),
  );
  const isCut = $derived(slide === CUT.slide && beat < CUT.healsAt);
  const picture = $derived.by(() => {
    const { letters = [], ...view } = boardViewOf(
      isCut ? { ...UNLIMITED_RAFT, cutOff: CUT.general } : UNLIMITED_RAFT,
      positions,
    );
    // The board leaves idle letters out, but the story may be about to deliver one.
    const told = letters.map((letter) => (letter.id === moves[beat] ? { ...letter, state: undefined } : letter));
    return raftBoardPosition({ ...view, letters: told });
  });
</script>

<div class="story">
  {#key slide}<SlideBoard {picture} />{/key}
  <p aria-live="polite">{beat > 0 ? turnWords(UNLIMITED_RAFT, positions) : ''}</p>
</div>

<style>
  .story {
    --stage-width: 31rem;
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    gap: 0.25em;
  }
  :global(.phone) > .story {
    --stage-width: 24rem;
    --stage-height: 23rem;
  }
  p {
    min-height: 3.9em;
    font-size: max(var(--text-2), 0.68em);
  }
</style>
