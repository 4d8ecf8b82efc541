<script lang="ts">
  import { untrack } from 'svelte';
  import { itemWith, standingOf, type WorkshopId } from '../../../shared/course/course.ts';
  import { attackOn, changedLines, LINE_IDS, planOf, type Line } from '../../../shared/paxos/puzzles/design.ts';
  import NetworkPicture from '../../course/NetworkPicture.svelte';
  import { broadcast } from '../../course/opening-messages.ts';
  import { m } from '../../i18n/generated/messages.js';
  import NextInCourse from '../../lessons/NextInCourse.svelte';
  import { progress } from '../../lessons/progress.svelte.ts';
  import Note from '../../puzzles/Note.svelte';
  import PuzzleFrame from '../../puzzles/PuzzleFrame.svelte';
  import ReplayLink from '../../puzzles/ReplayLink.svelte';
  import Screen from '../../puzzles/Screen.svelte';
  import Stars from '../../puzzles/Stars.svelte';
  import { itemTitle } from '../../words/course.ts';
  import { planSections } from '../words/plan.ts';
  import Battle from './Battle.svelte';
  import { Bench } from './bench.svelte.ts';
  import DesignEditor from './DesignEditor.svelte';
  import type { Fault } from './faults.ts';
  import { choicesIn, TASKS } from './tasks.ts';

  /** The student repairs a design until the red army can't beat it. A different task creates a new component. */
  let { id }: { id: WorkshopId } = $props();

  const task = $derived(TASKS[id]);
  const item = $derived(itemWith(id));
  const title = $derived(item === null ? '' : itemTitle(item));
  const bench = untrack(() => new Bench(id, task));
  $effect(() => bench.save());

  let stage = $state<'edit' | 'battle' | 'won'>('edit');
  /** What the last battle showed, until the design changes. */
  let fault = $state.raw<Fault | null>(null);
  let marked = $state<Line>();
  const attack = $derived(attackOn(bench.design));
  const isCourseDone = $derived(standingOf((other) => progress.isDone(other)).next?.core !== true);

  function face(): void {
    bench.face();
    stage = 'battle';
  }

  function repair(shown: Fault): void {
    [fault, stage] = [shown, 'edit'];
  }

  function hint(): void {
    marked = fault?.line === task.lock?.line ? task.lock?.remedy : fault?.line;
    bench.isAided = true;
  }

  function again(): void {
    bench.reset();
    [fault, marked, stage] = [null, undefined, 'edit'];
  }
</script>

<PuzzleFrame
  {id}
  {title}
  score={bench.battles > 0 && stage !== 'won' ? m.workshop_battles({ count: bench.battles, par: task.par }) : ''}
>
  {#if stage === 'battle'}
    <Battle
      design={bench.design}
      {attack}
      down={task.down}
      onwon={() => progress.finish(id, { stars: bench.stars })}
      onleave={() => (stage = 'edit')}
    >
      {#snippet lost(shown, split)}
        {#if split !== null && bench.design.quorum === '2'}<ReplayLink attempt={split} {id} {title} />{/if}
        <button class="button primary" onclick={() => repair(shown)}>{m.puzzle_repair()}</button>
      {/snippet}
      {#snippet won()}<button class="button primary" onclick={() => (stage = 'won')}>
          {m.workshop_victory()}
        </button>{/snippet}
    </Battle>
  {:else if stage === 'won'}
    {@const added = changedLines(bench.design).map((line) => LINE_IDS[line])}
    <Screen
      heading={task.lock === undefined ? m.workshop_won() : m.workshop_challenge_won()}
      code={{ plan: planSections(planOf(bench.design)), added }}
    >
      <Stars earned={bench.stars} labels={{ par: m.workshop_star_par({ par: task.par }) }} />
      <p>{task.takeaway(bench.design)}</p>
      {#if id === 'workshop'}
        <div class="replicas"><NetworkPicture messages={broadcast(2, '07:00', () => 'delivered')} /></div>
        <p>{m.workshop_replicas()}</p>
        <Note tone="good">{isCourseDone ? m.workshop_course_done() : m.workshop_more()}</Note>
      {/if}
      <p><button class="button" onclick={again}>{m.workshop_again()}</button></p>
      {#snippet actions()}<NextInCourse after={id} />{/snippet}
    </Screen>
  {:else}
    <Screen heading={m.workshop_goal()} isWide>
      {#if fault === null}<p>{bench.battles === 0 || task.lock ? task.brief() : m.workshop_ready()}</p>
      {:else}<Note tone="bad">{fault.words} {m.workshop_which_line()}</Note>{/if}
      <DesignEditor
        design={bench.design}
        choices={choicesIn(task)}
        seed={bench.seed}
        faulty={marked}
        onchange={(design) => ([bench.design, marked] = [design, undefined])}
      />
      {#if bench.battles > 0}<p><button class="button plain" onclick={again}>{m.workshop_again()}</button></p>{/if}
      {#snippet actions()}
        {#if fault !== null && bench.isUnchanged}<button class="button" onclick={hint}>{m.puzzle_hint()}</button>{/if}
        <button class="button primary" onclick={face}>{m.workshop_face()}</button>
      {/snippet}
    </Screen>
  {/if}
</PuzzleFrame>

<style>
  .replicas {
    display: grid;
    justify-self: center;
    width: min(100%, 15rem);
    aspect-ratio: 9 / 8;
  }
</style>
