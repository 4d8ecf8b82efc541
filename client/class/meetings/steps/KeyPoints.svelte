<script lang="ts">
  import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import Said from '#client/ui/parts/Said.svelte';
  import type { ClassPageProtocol } from '../../base/class-protocols.ts';
  import type { Lecture } from '../../base/protocol-parts.ts';
  import { projectorPanels } from './panels.ts';
  import { termsTable } from './ticket.svelte';

  /** The projector at the wrap-up: what to remember, beside the homework or else the textbook's terms. */
  let { view, protocol, lecture }: { view: DashboardView; protocol: ClassPageProtocol; lecture: Lecture } = $props();

  const { projectedHomework, WallHomework } = projectorPanels();

  const last = $derived(view.played.findLast(({ meeting }) => meeting === view.meeting));
  const hasSeries = $derived(
    view.agenda.steps.some((one) => ['battles', 'nights'].includes(traitsOf(one).games ?? '')),
  );
  /** A meeting without battles or nights gets the key points of its last lesson. */
  const lesson = $derived(hasSeries ? undefined : protocol.lessons?.builtIn.find(({ id }) => id === last?.lesson));
  const homework = $derived(projectedHomework(view));
</script>

<div class="paper">
  <div class="points">
    <h1>{m.wall_remember()}</h1>
    <ol class="points">
      {#each lesson?.cards.slice(0, 3) ?? [] as { text }, i (i)}
        <li><Said {text} /></li>
      {:else}
        {#each lecture.takeaways as words, i (i)}<li>{words()}</li>{/each}
      {/each}
    </ol>
    {#if last !== undefined}<p>{m.wall_thanks()}</p>{/if}
  </div>
  {#if homework.length === 0}{@render termsTable(lecture)}{:else}<WallHomework {view} {homework} />{/if}
</div>

<style>
  .paper {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 4vw;
    min-height: 0;
    padding: 2vh 4vw;
    font-size: min(3.2vh, 1.9vw);
  }
  .points {
    display: grid;
    gap: 3vh;
  }
  h1 {
    font: 400 5vh / 1.2 var(--font-body);
    color: var(--ink-2);
  }
  ol {
    padding-left: 1.6em;
    list-style: decimal;
    font: 700 min(3.9vh, 2.2vw) / 1.25 var(--font-display);
  }
</style>
