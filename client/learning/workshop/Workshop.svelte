<script lang="ts" generics="T extends Types, D extends Design">
  import { untrack, type Snippet } from 'svelte';
  import type { Types } from '#shared/learning/puzzles/part.ts';
  import { changedLines, writeDesign, type Design } from '#shared/learning/puzzles/workshop.ts';
  import { m } from '#messages';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { progress } from '../progress/progress.svelte.ts';
  import { keepSolution } from '../progress/solutions.ts';
  import type { WorkshopProps } from '../../protocol.ts';
  import Note from '../puzzles/Note.svelte';
  import PuzzleFrame from '../puzzles/PuzzleFrame.svelte';
  import ReplayLink from '../puzzles/ReplayLink.svelte';
  import Screen from '../puzzles/Screen.svelte';
  import Stars from '../puzzles/Stars.svelte';
  import PlanCard from '../../ui/parts/PlanCard.svelte';
  import { pageTitle } from '../../ui/words/course.ts';
  import Battle from './Battle.svelte';
  import { Workbench } from './bench.svelte.ts';
  import DesignEditor from './DesignEditor.svelte';
  import { editableChoices, designPlanOf, type WorkshopTask, type WorkshopKit } from './kit.ts';
  import type { DesignFault } from './stored-work.ts';
  import Victory from './Victory.svelte';
  import { sentences } from '../../ui/words/text.ts';

  /** The student writes a design, and repairs it until the red army can't beat it. Each task gets a new component. */
  interface Props extends WorkshopProps {
    kit: WorkshopKit<T, D>;
    task: WorkshopTask;
    /** The control that leads from a track's ending into a lab. Left out if the track goes on after its workshop. */
    lead?: Snippet;
  }
  let { kit, task, id, homework, lead }: Props = $props();

  const title = $derived(pageTitle(id));
  const isChallenge = $derived(Object.keys(task.locked).length > 0);
  const bench = untrack(() =>
    homework
      ? new Workbench(kit, `${homework.owner}/${id}`, task, true)
      : new Workbench(kit, id, task, progress.isDone(id)),
  );

  let stage = $state<'edit' | 'battle' | 'won'>(bench.work.isWon ? 'won' : 'edit');
  let editor = $state<{ openLine: () => string | undefined; show: (line: string, isOpen: boolean) => void }>();
  const attack = $derived(kit.attackOn(bench.design));
  const code = $derived({
    plan: designPlanOf(kit, bench.design),
    added: changedLines(kit.textbook, bench.design).map((line) => kit.lineIds[line] ?? line),
  });

  function markOf(line: string): string | undefined {
    if (line in task.locked) return m.workshop_locked();
    if (task.given?.includes(line) && !(line in bench.work.draft)) return m.workshop_given();
    return bench.work.hinted.includes(line) ? m.workshop_hinted() : undefined;
  }

  /** Filling a blank opens the next one. */
  function write(line: string, choice: string): void {
    const at = bench.blanks.indexOf(line);
    bench.write(line, choice);
    const next = at < 0 ? undefined : (bench.blanks[at] ?? bench.blanks[0]);
    if (next !== undefined) editor?.show(next, true);
  }

  function hint(): void {
    const line = bench.hint(editor?.openLine());
    if (line !== undefined) editor?.show(line, false);
  }

  function face(): void {
    const [blank] = bench.blanks;
    if (blank !== undefined) return editor?.show(blank, true);
    bench.face();
    stage = 'battle';
  }

  function repair(fault: DesignFault): void {
    bench.lose(fault);
    stage = 'edit';
  }

  function win(): void {
    if (!homework) progress.finish(id, { stars: bench.stars });
    bench.win();
  }

  function again(): void {
    bench.reset();
    stage = 'edit';
  }

  // This also submits a design that had won before a reload.
  $effect(() => {
    if (!bench.work.isWon) return;
    untrack(() => {
      const design = writeDesign(kit, bench.design);
      if (homework) homework.onsolved(design);
      else keepSolution(id, design);
    });
  });
</script>

{#snippet stars()}<Stars earned={bench.stars} labels={{ par: m.workshop_star_par({ par: task.par }) }} />{/snippet}

{#snippet startOver()}
  <SureButton sure={m.workshop_again_sure()} onsure={again}>
    {m.workshop_again()}
  </SureButton>
{/snippet}

{#snippet notes()}
  {#each task.notes(bench.design) as note (note)}<p>{note}</p>{/each}
  <p>{@render startOver()}</p>
{/snippet}

{#snippet body()}
  {#if stage === 'battle'}
    <Battle {kit} design={bench.design} {attack} down={task.down} onwon={win} onleave={() => (stage = 'edit')}>
      {#snippet lost(shown, split)}
        {#if split !== null && kit.board.redefinesChosen?.(attack) !== true && !homework}
          <ReplayLink attempt={split} {id} {title} />
        {/if}
        <button class="button primary" onclick={() => repair(shown)}>{m.puzzle_repair()}</button>
      {/snippet}
      {#snippet won()}
        <button class="button primary" onclick={() => (stage = 'won')}>
          {m.workshop_victory()}
        </button>
      {/snippet}
    </Battle>
  {:else if stage === 'won' && task.built && !homework}
    <Victory
      heading={task.built(bench.design)}
      difference={task.difference?.(bench.design)}
      uses={task.uses?.()}
      {stars}
    >
      {#snippet plan()}<PlanCard {...code} />{@render notes()}{/snippet}
      {#snippet onward()}
        {@render lead?.()}
        <NextInCourse after={id} primary={lead === undefined} />
      {/snippet}
    </Victory>
  {:else if stage === 'won'}
    <Screen heading={task.built?.(bench.design) ?? m.workshop_challenge_won()} {code}>
      {@render stars()}
      {@render notes()}
      {#snippet actions()}
        {#if homework}{@render homework.leave()}{:else}<NextInCourse after={id} />{/if}
      {/snippet}
    </Screen>
  {:else}
    {const { seed, draft, battles } = $derived(bench.work)}
    <!-- Starting over removes the focused button, so the screen is recreated and takes the focus. -->
    {#key seed}
      <Screen heading={m.workshop_goal()} isWide>
        <p>{sentences([task.goal(), battles === 0 || isChallenge ? task.brief() : ''])}</p>
        {#if bench.defeatWords !== null}
          <Note tone="bad">{sentences([bench.defeatWords, bench.isUnchanged ? m.workshop_which_line() : ''])}</Note>
        {/if}
        {#if battles > 0}<p class="small muted">{m.workshop_battles({ count: battles, par: task.par })}</p>{/if}
        <DesignEditor
          bind:this={editor}
          {kit}
          design={bench.design}
          choices={editableChoices(kit, task)}
          {seed}
          blanks={bench.blanks}
          {markOf}
          onpick={write}
        />
        {#if Object.keys(draft).length > 0}
          <p>
            {@render startOver()}
          </p>
        {/if}
        {#snippet actions()}
          <button class="button" onclick={hint}>{m.puzzle_hint()}</button>
          <button class={['button', { primary: bench.blanks.length === 0 }]} onclick={face}>
            {bench.blanks.length === 0 ? m.workshop_face() : m.workshop_blanks({ count: bench.blanks.length })}
          </button>
        {/snippet}
      </Screen>
    {/key}
  {/if}
{/snippet}

{#if homework}
  {@render body()}
{:else}
  <PuzzleFrame {id} {title} score={stage === 'battle' ? m.workshop_battle({ count: bench.work.battles }) : ''}>
    {@render body()}
  </PuzzleFrame>
{/if}
