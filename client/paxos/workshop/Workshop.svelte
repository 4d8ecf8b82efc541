<script lang="ts">
  import { untrack } from 'svelte';
  import { itemWith, standingOf } from '../../../shared/course/course.ts';
  import {
    attackOn,
    changedLines,
    LINE_IDS,
    planOf,
    writeDesign,
    type Line,
  } from '../../../shared/paxos/puzzles/design.ts';
  import NetworkPicture from '../../course/NetworkPicture.svelte';
  import { broadcast } from '../../course/opening-messages.ts';
  import { m } from '../../i18n/generated/messages.js';
  import NextInCourse from '../../lessons/NextInCourse.svelte';
  import { progress } from '../../lessons/progress.svelte.ts';
  import type { WorkshopProps } from '../../protocol.ts';
  import Note from '../../puzzles/Note.svelte';
  import PuzzleFrame from '../../puzzles/PuzzleFrame.svelte';
  import ReplayLink from '../../puzzles/ReplayLink.svelte';
  import Screen from '../../puzzles/Screen.svelte';
  import Stars from '../../puzzles/Stars.svelte';
  import { itemTitle } from '../../words/course.ts';
  import { planLines, planSections } from '../words/plan.ts';
  import Battle from './Battle.svelte';
  import { Bench } from './bench.svelte.ts';
  import DesignEditor from './DesignEditor.svelte';
  import type { Fault } from './faults.ts';
  import { choicesIn, TASKS } from './tasks.ts';

  /**
   * The student writes a design from blank lines, and repairs it until the red army can't beat it.
   * A different task creates a new component.
   */
  let { id, homework }: WorkshopProps = $props();

  const task = $derived(TASKS[id]);
  const item = $derived(itemWith(id));
  const title = $derived(item === null ? '' : itemTitle(item));
  const bench = untrack(() =>
    homework ? new Bench(`${homework.owner}/${id}`, task, true) : new Bench(id, task, progress.isDone(id)),
  );

  let stage = $state<'edit' | 'battle' | 'won'>(bench.work.isWon ? 'won' : 'edit');
  let editor = $state<ReturnType<typeof DesignEditor>>();
  /** The student has asked for a battle too soon. */
  let isEarly = $state(false);
  let taskHeight = $state(0);
  const attack = $derived(attackOn(bench.design));
  const isCourseDone = $derived(standingOf(progress.track, (other) => progress.isDone(other)).next?.core !== true);

  const firstBlankWords = $derived.by(() => {
    const [line] = bench.blanks;
    const gap = line && planLines(planOf(bench.design)).find((one) => one.id === LINE_IDS[line])?.gap;
    return gap && m.workshop_blanks({ count: bench.blanks.length, line: `${gap.before}…${gap.after}` });
  });

  function markOf(line: Line): string | undefined {
    if (line in task.locked) return m.workshop_locked();
    return bench.work.hinted.includes(line) ? m.workshop_hinted() : undefined;
  }

  /** Filling a blank opens the next one. */
  function write(line: Line, choice: string): void {
    const at = bench.blanks.indexOf(line);
    bench.write(line, choice);
    isEarly = false;
    const next = at < 0 ? undefined : (bench.blanks[at] ?? bench.blanks[0]);
    if (next !== undefined) editor?.show(next, true);
  }

  function hint(): void {
    const line = bench.hint(editor?.openLine());
    isEarly = false;
    if (line !== undefined) editor?.show(line, false);
  }

  function face(): void {
    const [blank] = bench.blanks;
    isEarly = blank !== undefined;
    if (blank !== undefined) return editor?.show(blank, true);
    bench.face();
    stage = 'battle';
  }

  function repair(fault: Fault): void {
    bench.lose(fault);
    stage = 'edit';
  }

  function win(): void {
    if (!homework) progress.finish(id, { stars: bench.stars });
    bench.win();
  }

  function again(): void {
    bench.reset();
    [stage, isEarly] = ['edit', false];
  }

  // This also hands in a design that had won before a reload.
  $effect(() => {
    if (bench.work.isWon) untrack(() => homework?.onsolved(writeDesign(bench.design)));
  });
</script>

{#snippet body()}
  {#if stage !== 'won'}
    <div class="task sticky-top" bind:offsetHeight={taskHeight}>
      <p>{task.down === 1 ? m.workshop_task_down() : m.workshop_task()}</p>
      {#if isEarly}<p class="fault-text" role="alert">{firstBlankWords}</p>{/if}
    </div>
  {/if}
  <div style:--above="{stage === 'won' ? 0 : taskHeight}px">
    {#if stage === 'battle'}
      <Battle design={bench.design} {attack} down={task.down} onwon={win} onleave={() => (stage = 'edit')}>
        {#snippet lost(shown, split)}
          {#if split !== null && bench.design.quorum === '2' && !homework}<ReplayLink
              attempt={split}
              {id}
              {title}
            />{/if}
          <button class="button primary" onclick={() => repair(shown)}>{m.puzzle_repair()}</button>
        {/snippet}
        {#snippet won()}<button class="button primary" onclick={() => (stage = 'won')}>
            {m.workshop_victory()}
          </button>{/snippet}
      </Battle>
    {:else if stage === 'won'}
      {@const added = changedLines(bench.design).map((line) => LINE_IDS[line])}
      <Screen
        heading={id === 'workshop' ? m.workshop_won() : m.workshop_challenge_won()}
        code={{ plan: planSections(planOf(bench.design)), added }}
      >
        <Stars earned={bench.stars} labels={{ par: m.workshop_star_par({ par: task.par }) }} />
        <p>{task.takeaway(bench.design)}</p>
        {#if id === 'workshop' && !homework}
          <div class="replicas"><NetworkPicture messages={broadcast(2, '07:00', () => 'delivered')} /></div>
          <p>{m.workshop_replicas()}</p>
          <Note tone="good">{isCourseDone ? m.workshop_course_done() : m.workshop_more()}</Note>
        {/if}
        <p><button class="button" onclick={again}>{m.workshop_again()}</button></p>
        {#snippet actions()}{#if homework}{@render homework.leave()}{:else}<NextInCourse after={id} />{/if}{/snippet}
      </Screen>
    {:else}
      {@const { seed, draft, battles } = bench.work}
      <!-- Starting over removes the button that had the focus, and a new screen takes it. -->
      {#key seed}
        <Screen heading={m.workshop_goal()} isWide>
          {#if battles === 0 || id !== 'workshop'}<p>{task.brief()}</p>{/if}
          {#if bench.defeatWords !== null}
            <Note tone="bad">{bench.defeatWords} {bench.isUnchanged ? m.workshop_which_line() : ''}</Note>
          {/if}
          <p class="small muted">{m.workshop_battles({ count: battles, par: task.par })}</p>
          <DesignEditor
            bind:this={editor}
            design={bench.design}
            choices={choicesIn(task)}
            {seed}
            blanks={bench.blanks}
            {markOf}
            onpick={write}
          />
          {#if Object.keys(draft).length > 0}<p>
              <button class="button plain" onclick={again}>{m.workshop_again()}</button>
            </p>{/if}
          {#snippet actions()}
            {#if bench.hasHint}<button class="button" onclick={hint}>{m.puzzle_hint()}</button>{/if}
            <button class="button" class:primary={bench.blanks.length === 0} onclick={face}>{m.workshop_face()}</button>
          {/snippet}
        </Screen>
      {/key}
    {/if}
  </div>
{/snippet}

{#if homework}
  {@render body()}
{:else}
  <PuzzleFrame {id} {title} score={stage === 'battle' ? m.workshop_battle({ count: bench.work.battles }) : ''}>
    {@render body()}
  </PuzzleFrame>
{/if}

<style>
  .task {
    padding: var(--s-1) var(--s-3);
    border-block: 1px solid var(--edge);
    background: var(--sunk);
  }
  .task p {
    max-width: none;
    font-size: 0.875rem;
    font-weight: 600;
    line-height: 1.25;
  }
  /* The task stays above the plan and the board as they scroll. */
  .task + div {
    isolation: isolate;
  }
  @media (min-width: 60rem) {
    .task p {
      font-size: var(--text-3);
      text-align: center;
    }
  }
  .replicas {
    display: grid;
    justify-self: center;
    width: min(100%, 15rem);
    aspect-ratio: 9 / 8;
  }
</style>
