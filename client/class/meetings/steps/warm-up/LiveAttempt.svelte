<script lang="ts">
  import type { ShownAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import { m } from '#messages';
  import AttemptPlayer from './AttemptPlayer.svelte';

  /** One student's attempt in full, to replay or project. It follows their moves. */
  interface Props {
    kit: PuzzleKit;
    puzzle: string;
    moves: readonly string[];
    onproject: (attempt: ShownAttempt) => void;
  }
  let { kit, puzzle, moves, onproject }: Props = $props();

  /** Stepping back makes a copy, which the student's later moves can't change. */
  let paused = $state.raw<ShownAttempt | null>(null);

  const attempt: ShownAttempt = $derived(paused ?? { moves, at: moves.length });
</script>

<AttemptPlayer
  {kit}
  {puzzle}
  {attempt}
  onstep={(at: number) => (paused = at < attempt.moves.length ? { ...attempt, at } : null)}
>
  <button
    class="button"
    aria-disabled={attempt.moves.length === 0}
    onclick={() => attempt.moves.length > 0 && onproject(attempt)}
  >
    {m.attempts_project()}
  </button>
</AttemptPlayer>
