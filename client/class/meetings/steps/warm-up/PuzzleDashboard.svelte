<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { ShownAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import { m } from '#messages';
  import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { puzzleTitle } from '#client/ui/words/by-id.ts';
  import { byName } from '#client/class/base/by-name.ts';
  import NamesSwitch from '#client/class/base/parts/NamesSwitch.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { studentStatuses, type PersonInRoom } from '../../rooms/people.ts';
  import { shownName } from '#client/class/people/student-names.ts';
  import StepLayout from '../../rooms/StepLayout.svelte';
  import { atMove, shownAttemptTitle } from './attempt-frame.ts';
  import AttemptPlayer from './AttemptPlayer.svelte';
  import ClassAttempts from './ClassAttempts.svelte';
  import LiveAttempt from './LiveAttempt.svelte';
  import { watchAttempts } from './watch-attempts.svelte.ts';

  /** The dashboard during a puzzle. A different puzzle creates a new component. */
  interface Props extends DashboardProps {
    kit: PuzzleKit;
    onroom: (code: string) => void;
  }
  let { model, view, kit, onroom }: Props = $props();

  /** By now, everybody should have read the brief. */
  const BEGIN_MS = 90_000;

  const { puzzle, solved, shown } = $derived(view.warmUp);
  let top = $state<HTMLElement>();
  let picked = $state<string | null>(null);

  const attempts = watchAttempts(() => ({ model, students: view.students }));
  const { students } = $derived(view);
  const rows = $derived(
    students
      .flatMap((one) => {
        const attempt = attempts.get(one.student);
        return attempt === undefined ? [] : [{ name: shownName(one), attempt }];
      })
      .sort(byName),
  );
  const clock = new PolledValue(() => performance.now());
  const isLate = $derived((view.agenda.elapsed ?? 0) + clock.now - model.seenAt >= BEGIN_MS);
  const people = $derived(
    studentStatuses({ students }, []).map((one): PersonInRoom => {
      const { status, why = status === 'not-begun' && isLate ? status : undefined } = attempts.get(one.student) ?? {};
      return {
        ...one,
        hasSolved: status === 'solved',
        trouble: why && one.isHere ? { kind: 'puzzle', why, ms: 0 } : null,
      };
    }),
  );

  const search = new PuzzleSearch(untrack(() => kit));
  onMount(() => () => search.stop());
  $effect(() => {
    const { win } = search;
    if (win !== null) untrack(() => void project({ moves: win.map(kit.model.moveId), at: 0, model: true }));
  });

  const show = (attempt: ShownAttempt) => model.teach({ type: 'show-attempt', puzzle, attempt });

  /** The controls appear at the top, which may be far above the tile that was pressed. */
  async function project(attempt: ShownAttempt): Promise<void> {
    search.stop();
    picked = null;
    await show(attempt);
    await tick();
    top?.focus();
  }

  function stop(): void {
    top?.focus();
    void model.teach({ type: 'show-solution', on: false });
  }
</script>

{#snippet board(one: PersonInRoom)}
  {const moves = $derived(attempts.get(one.student)?.moves)}
  {#if moves === undefined}
    <p class="small">{m.attempts_none()}</p>
  {:else}
    <LiveAttempt {kit} {puzzle} {moves} onproject={(attempt: ShownAttempt) => void project(attempt)} />
  {/if}
{/snippet}

<StepLayout {model} {view} {onroom} {people} {board} bind:picked heading={puzzleTitle(puzzle)}>
  {#snippet status()}
    <span class="chip">{m.quiz_solved({ count: solved, all: Math.max(solved, students.length) })}</span>
  {/snippet}
  {#snippet actions()}
    <NamesSwitch />
    <button
      class="button"
      aria-busy={search.progress !== null}
      bind:this={top}
      onclick={() => search.start(kit.model.puzzle(puzzle))}
    >
      {search.progress === null ? m.attempts_project_model() : m.attempts_searching()}
    </button>
  {/snippet}
  {#if search.failed}<p class="fault-text" role="alert">{m.puzzle_search_failed()}</p>{/if}
  {#if shown !== null}
    <div class="card stack-2 pad-4">
      <h3 class="eyebrow">{m.attempts_projected({ what: shownAttemptTitle(shown) })}</h3>
      <AttemptPlayer {kit} {puzzle} attempt={shown} onstep={(at: number) => void show(atMove(shown, at))}>
        <button class="button" onclick={stop}>{m.attempts_stop()}</button>
      </AttemptPlayer>
    </div>
  {/if}
  <ClassAttempts {kit} {puzzle} {rows} onpick={(student: string) => (picked = student)} />
  <p class="muted small">{kit.puzzleWords(puzzle).why}</p>
</StepLayout>
