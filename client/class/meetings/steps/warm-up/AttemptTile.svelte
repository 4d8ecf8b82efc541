<script lang="ts">
  import type { PuzzleAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import { m } from '#messages';
  import Fitted from '#client/ui/parts/Fitted.svelte';
  import PositionBoard from '#client/learning/puzzles/PositionBoard.svelte';
  import { attemptFrameOf } from './attempt-frame.ts';

  /** One student's board in miniature. It is drawn only near the viewport, because a class may have hundreds. */
  interface Props {
    kit: PuzzleKit;
    puzzle: string;
    name: string;
    attempt: Omit<PuzzleAttempt, 'student'>;
    onopen: () => void;
  }
  let { kit, puzzle, name, attempt, onopen }: Props = $props();

  const STANDINGS = {
    'not-begun': m.attempts_not_begun,
    working: m.attempts_working,
    stuck: m.attempts_stuck,
    solved: m.attempts_solved,
  };

  const { status, moves, hinted } = $derived(attempt);
  let isNear = $state(false);

  function watch(tile: HTMLElement): () => void {
    const observer = new IntersectionObserver((seen) => (isNear = seen.at(-1)?.isIntersecting ?? false), {
      rootMargin: '200px',
    });
    observer.observe(tile);
    return () => observer.disconnect();
  }
</script>

<li class={['framed', status]} {@attach watch}>
  <div class="spread">
    <button class="bare-button bold breaks" aria-haspopup="dialog" onclick={onopen}>
      {name}
    </button>
    <span class={['chip', { 'soft-good': status === 'solved' }]}>{STANDINGS[status]()}</span>
  </div>
  <div class="miniature" aria-hidden="true" inert data-cuts>
    {#if isNear && moves !== undefined}
      <Fitted reflows={false}>
        <PositionBoard picture={attemptFrameOf(kit, puzzle, { moves }).picture} tripMs={0} />
      </Fitted>
    {/if}
  </div>
  <p class="spread muted small">
    {#if moves !== undefined}
      <span>{m.puzzle_moves({ count: moves.length })}</span>
    {:else if status !== 'not-begun'}
      <span>{m.attempts_unknown()}</span>
    {/if}
    {#if hinted}<span>{m.attempts_hinted()}</span>{/if}
  </p>
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template: 1fr auto auto / minmax(0, 1fr);
    align-items: start;
    padding: var(--s-2);
  }
  li:hover {
    border-color: var(--ink);
  }
  .not-begun {
    border-style: dashed;
    background: none;
  }
  .chip {
    min-height: 1.3rem;
    padding: 0 0.4rem;
  }
  .stuck .chip {
    background: var(--focus);
    color: var(--raised);
  }
  p {
    min-height: 1.45em;
  }
  button {
    min-width: 1.6rem;
    min-height: 1.6rem;
    padding: 0;
    text-align: start;
  }
  /* The whole tile is the button. */
  button::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  .miniature {
    aspect-ratio: 4 / 3;
    contain: strict;
  }
</style>
