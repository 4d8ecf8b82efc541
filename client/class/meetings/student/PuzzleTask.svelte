<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { MAX_MOVES, type SolveCommand, type TryCommand } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { PuzzleId } from '#shared/learning/puzzles/puzzles.ts';
  import { tabStorage } from '#client/platform/browser/storage.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import AttackScreen from '#client/learning/puzzles/AttackScreen.svelte';
  import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import Note from '#client/learning/puzzles/Note.svelte';
  import Screen from '#client/learning/puzzles/Screen.svelte';
  import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
  import { useSentHint } from '#client/ui/parts/sent-hint.ts';
  import { puzzleTitle } from '#client/ui/words/by-id.ts';
  import { scoreWords } from '#client/ui/words/puzzles.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { reportProgress, type SendProgress } from './report-progress.ts';
  import { sentences } from '#client/ui/words/text.ts';

  /** A puzzle in a warm-up or in homework. A different puzzle creates a new component. */
  interface Props {
    kit: PuzzleKit;
    id: PuzzleId;
    /** Says whose puzzle this is, so that a reload restores the right moves. */
    owner: string;
    /** Names the occasion above the puzzle's title. */
    eyebrow: string;
    /** True if the server has already accepted a solution. */
    solved?: boolean;
    /** Hands in the solution. Without it, nothing leaves the phone. */
    send?: (command: SolveCommand) => Promise<Failure | null>;
    /** Reports the first move. It is given only where attempting the puzzle earns participation. */
    report?: (command: TryCommand) => Promise<Failure | null>;
    /** Lets the instructor follow the attempt. */
    share?: SendProgress;
    /** Further buttons. `isNext`: nothing is left to do here. */
    leave?: Snippet<[isNext: boolean]>;
  }
  let { kit, id, owner, eyebrow, solved = false, send, report, share, leave }: Props = $props();

  const puzzle = untrack(() => kit.model.puzzle(id));
  const key = untrack(() => `puzzle/${owner}/${id}`);
  const saved = tabStorage.recall(key)?.split('.') ?? [];
  const attempt = untrack(() => PuzzleAttack.after(kit, puzzle, saved));
  const search = new PuzzleSearch(attempt.kit);

  let begun = $state(attempt.moves.length > 0);
  let refusal = $state.raw<Failure | null>(null);

  const sentHint = useSentHint();
  $effect(() => {
    if (sentHint.id !== null) begun = true;
  });

  const words = $derived(kit.puzzleWords(id));
  const status = $derived(refusal === null ? (solved ? m.quiz_solution_sent() : '') : refusalWords(refusal));

  async function handIn(): Promise<void> {
    if (send) refusal = await send({ type: 'solve', puzzle: id, moves: attempt.moveIds });
  }

  let isReported = false;
  async function reportAttempt(moves: readonly string[]): Promise<void> {
    if (isReported || moves.length === 0 || report === undefined) return;
    isReported = true;
    isReported = (await report({ type: 'try', puzzle: id, moves })) === null;
  }

  $effect(() => {
    const moves = attempt.moveIds.slice(0, 1);
    untrack(() => void reportAttempt(moves));
  });
  const progress = () => ({
    puzzle: id,
    moves: attempt.moveIds.slice(0, MAX_MOVES),
    lost: attempt.isLost,
    hinted: attempt.isAided,
  });
  $effect(() => (begun && share ? reportProgress(progress, share) : undefined));
  $effect(() => search.start(puzzle));
  $effect(() => {
    tabStorage.remember(key, attempt.saved);
  });
  $effect(() => {
    if (attempt.isWon) untrack(() => void handIn());
  });
</script>

<h1 class="hidden">{eyebrow}</h1>
{#if begun}
  <AttackScreen
    {attempt}
    task={kit.taskWords(id, attempt.position)}
    intro={kit.howWords()}
    firstHint={words.hint}
    won={{
      heading: scoreWords(attempt.spent, attempt.par(search.win?.length), attempt.isAided),
      stars: attempt.stars(search.win?.length),
      faulty: puzzle.flaw?.line,
      words: sentences([status, words.why]),
    }}
  >
    {#snippet onward()}
      <button class="button" onclick={() => attempt.undo(attempt.moves.length)}>{m.puzzle_restart()}</button>
      {#if refusal !== null}<button class="button primary" onclick={() => void handIn()}>{m.keep_again()}</button>{/if}
      {@render leave?.(refusal === null)}
    {/snippet}
  </AttackScreen>
{:else}
  <Screen heading={m.assign_about({ what: eyebrow, title: puzzleTitle(id) })} code={{ plan: kit.planOf(puzzle) }}>
    <p>{words.brief}</p>
    <p class="bold">{sentences([m.puzzle_goal(), kit.taskWords(id)])}</p>
    {#if share}<p class="muted small">{m.quiz_board_shared()}</p>{/if}
    {#if solved}<Note tone="good">{m.quiz_solution_sent()}</Note>{/if}
    {#snippet actions()}
      {@render leave?.(false)}
      <button class="button primary main-button" onclick={() => (begun = true)}>{m.puzzle_begin()}</button>
    {/snippet}
  </Screen>
{/if}
