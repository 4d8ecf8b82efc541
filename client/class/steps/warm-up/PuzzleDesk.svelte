<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ShownAttempt } from '../../../../shared/class/model/puzzle-attempts.ts';
  import type { Kit } from '../../../learning/puzzles/kit.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import SceneBoard from '../../../learning/puzzles/SceneBoard.svelte';
  import Fitted from '../../../ui/parts/Fitted.svelte';
  import { Search } from '../../../learning/puzzles/search.svelte.ts';
  import { Ticking } from '../../../ui/parts/ticking.svelte.ts';
  import { puzzleTitle } from '../../../ui/words/by-id.ts';
  import { byName } from '../../model/by-name.ts';
  import NamesSwitch from '../../rooms/NamesSwitch.svelte';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { peopleOf, type Person } from '../../rooms/people.ts';
  import { shownName } from '../../rooms/people-words.ts';
  import StepLayout from '../../rooms/StepLayout.svelte';
  import { atMove, frameOf, shownTitle } from './attempt-frame.ts';
  import AttemptDialog from './AttemptDialog.svelte';
  import AttemptPlayer from './AttemptPlayer.svelte';
  import ClassAttempts from './ClassAttempts.svelte';
  import { watchAttempts } from './watch-attempts.svelte.ts';

  /** The dashboard during a puzzle. A different puzzle creates a new component. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    kit: Kit;
    onroom: (code: string) => void;
  }
  let { model, view, kit, onroom }: Props = $props();

  /** By now, everybody should have read the brief. */
  const BEGIN_MS = 90_000;

  const { puzzle, solved, shown } = $derived(view.warmUp);
  let top = $state<HTMLElement>();
  let picked = $state.raw<{ readonly student: string } | null>(null);
  /** The student whose attempt is shown in full. */
  let opened = $state.raw<Person | null>(null);

  const { students } = $derived(view);
  const attempts = watchAttempts(() => ({ model, students }));
  const rows = $derived(
    students
      .flatMap((one) => {
        const attempt = attempts.get(one.student);
        return attempt === undefined ? [] : [{ name: shownName(one), attempt }];
      })
      .sort(byName),
  );
  const clock = new Ticking(() => performance.now());
  const isLate = $derived((view.agenda.elapsed ?? 0) + clock.now - model.seenAt >= BEGIN_MS);
  const people = $derived(
    peopleOf({ students, claims: view.claims }, []).map((one, i): Person => {
      const { status, why = status === 'not-begun' && isLate ? status : undefined } = attempts.get(one.student) ?? {};
      const isHere = students[i]?.is === 'here';
      return { ...one, hasSolved: status === 'solved', trouble: why && isHere ? { kind: 'puzzle', why, ms: 0 } : null };
    }),
  );

  const search = new Search(untrack(() => kit));
  onMount(() => () => search.stop());
  $effect(() => {
    const { win } = search;
    if (win !== null) untrack(() => void project({ moves: win.map(kit.model.moveId), at: 0, model: true }));
  });

  const show = (attempt: ShownAttempt) => model.teach({ type: 'show-attempt', puzzle, attempt });

  /** The controls appear at the top, which may be far above the tile that was pressed. */
  async function project(attempt: ShownAttempt): Promise<void> {
    search.stop();
    opened = null;
    await show(attempt);
    await tick();
    top?.focus();
  }

  function stop(): void {
    top?.focus();
    void model.teach({ type: 'show-solution', on: false });
  }
</script>

{#snippet board(one: Person)}
  {@const moves = attempts.get(one.student)?.moves}
  {#if moves === undefined}<p class="small">{m.attempts_none()}</p>{:else}
    {@const { scene, words } = frameOf(kit, puzzle, { moves })}
    <div class="board" aria-hidden="true" inert data-cuts>
      <Fitted reflows={false}><SceneBoard {scene} tripMs={0} /></Fitted>
    </div>
    <p class="small">{words}</p>
    <button class="button" aria-haspopup="dialog" onclick={() => (opened = one)}>{m.attempts_open()}</button>
  {/if}
{/snippet}

<StepLayout {model} {view} {onroom} {people} {board} bind:picked heading={puzzleTitle(puzzle)}>
  {#snippet status()}
    <span class="chip">{m.quiz_solved({ count: solved, all: Math.max(solved, view.students.length) })}</span>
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
    <div class="card stack-2 projected">
      <h3 class="eyebrow">{m.attempts_projected({ what: shownTitle(shown) })}</h3>
      <AttemptPlayer {kit} {puzzle} attempt={shown} onstep={(at: number) => void show(atMove(shown, at))}>
        <button class="button" onclick={stop}>{m.attempts_stop()}</button>
      </AttemptPlayer>
    </div>
  {/if}
  <ClassAttempts {kit} {puzzle} {rows} picked={picked?.student} onpick={(student: string) => (picked = { student })} />
  <p class="muted small">{kit.puzzleWords(puzzle).why}</p>
</StepLayout>
{#if opened !== null}
  <AttemptDialog
    {kit}
    {puzzle}
    name={shownName(opened)}
    moves={attempts.get(opened.student)?.moves ?? []}
    onproject={(attempt: ShownAttempt) => void project(attempt)}
    onclose={() => (opened = null)}
  />
{/if}

<style>
  .board {
    aspect-ratio: 4 / 3;
    contain: strict;
  }
  .projected {
    padding: var(--s-2);
  }
</style>
