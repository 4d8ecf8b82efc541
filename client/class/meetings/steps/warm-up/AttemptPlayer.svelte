<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ShownAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import { m } from '#messages';
  import PositionBoard from '#client/learning/puzzles/PositionBoard.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Fitted from '#client/ui/parts/Fitted.svelte';
  import { attemptFrameOf } from './attempt-frame.ts';

  interface Props {
    kit: PuzzleKit;
    puzzle: string;
    attempt: ShownAttempt;
    onstep: (at: number) => void;
    children?: Snippet;
  }
  let { kit, puzzle, attempt, onstep, children }: Props = $props();

  const { picture, at, count, words } = $derived(attemptFrameOf(kit, puzzle, attempt));
  const steps = $derived([
    { icon: 'first', label: m.attempts_first(), to: 0 },
    { icon: 'back', label: m.puzzle_film_back(), to: Math.max(0, at - 1) },
    { icon: 'forward', label: m.puzzle_film_forward(), to: Math.min(attempt.moves.length, at + 1) },
    { icon: 'last', label: m.attempts_last(), to: attempt.moves.length },
  ] as const);
</script>

<div class="side-by-side">
  <div class="stage" data-cuts>
    <Fitted reflows={false}><PositionBoard {picture} /></Fitted>
  </div>
  <div class="stack-2">
    <div class="wrap-2">
      {#each steps as { icon, label, to } (icon)}
        <button
          class="button square"
          aria-label={label}
          aria-disabled={to === at}
          onclick={() => to !== at && onstep(to)}
        >
          <Icon name={icon} />
        </button>
      {/each}
      {@render children?.()}
    </div>
    <p role="status"><b>{count}</b><br />{words}</p>
  </div>
</div>

<style>
  .stage {
    width: 100%;
    max-height: max(16rem, 100dvh - 20rem);
    aspect-ratio: 8 / 7;
    contain: size;
  }
  /* A dialog keeps its height, so the buttons stay under the pointer. */
  p {
    min-height: 6em;
  }
</style>
