<script lang="ts" module>
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import HomeworkOffer from '../homework/HomeworkOffer.svelte';
  import WallHomework, { projectedHomework } from '../homework/WallHomework.svelte';
  import { lectureFor } from '../meetings/meeting-list.ts';
  import RecapLink from '../meetings/RecapLink.svelte';
  import StepLayout from '../rooms/StepLayout.svelte';
  import { m } from '#messages';
  import Said from '../../ui/parts/Said.svelte';
  import ClassScore from './ClassScore.svelte';
  import Finale from './discuss/Finale.svelte';
  import type { StepPanelProps, ProjectorProps, StepInfo } from './step-views.ts';
  import { projector as ticketProjector, termsTable, ticketResults } from './ticket.svelte';
  import { isOnlyPlay, traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';

  /** How many students are still on the ticket. Key points reveal answers, so they wait for these students or Next. */
  const finishing = ({ agenda, ticket }: DashboardView): number => (agenda.slide === 0 ? ticket.finishing : 0);

  const gamesIn = ({ played, meeting }: DashboardView): number =>
    played.filter((one) => one.meeting === meeting).length;

  export const info: StepInfo<'end'> = {
    about: m.plan_about_end,
    summary: () => m.plan_end_words(),
    blank: () => ({ kind: 'end', minutes: 3 }),
    start: m.plan_next_end,
    next({ view }) {
      const count = finishing(view);
      const command = { type: 'slide', slide: 1 } as const;
      return count === 0 ? null : { name: m.end_show_points(), warning: m.end_cuts_short({ count }), command };
    },
    back: ({ view }) =>
      view.agenda.slide === 0 ? null : { name: m.end_more_time(), command: { type: 'slide', slide: 0 } },
    backWarning: ({ view: { agenda } }) =>
      traitsOf(agenda.steps[agenda.at - 1]).ticket === 'open' ? m.end_back() : '',
  };

  export { projector };
</script>

<script lang="ts">
  let { model, view, onroom }: StepPanelProps<'end'> = $props();
</script>

<StepLayout {model} {view} {onroom}>
  {#snippet actions()}<RecapLink {view} />{/snippet}
  {#if finishing(view) > 0}
    {const { finished, students } = $derived(view.ticket)}
    <p class="bold" role="status">{m.end_finishing({ finished, all: students, count: finishing(view) })}</p>
  {/if}
  <HomeworkOffer {model} {view} meeting={view.meeting} />
  {#if isOnlyPlay(view.agenda.steps)}
    {const score = $derived(view.battles?.score)}
    <div class="result card pad-4 stack-1">
      {#if score}<ClassScore {score} />{/if}
      <p>{m.end_games_played({ count: gamesIn(view) })}</p>
    </div>
  {:else}
    {@render ticketResults(model, view)}
  {/if}
</StepLayout>

<!-- svelte-ignore const_tag_deprecated (svelte-check can't export a snippet that uses $derived) -->
{#snippet projector({ model, view, protocol }: ProjectorProps<'end'>)}
  {#if finishing(view) > 0}
    {@render ticketProjector({ model, view, protocol, left: null })}
  {:else if isOnlyPlay(view.agenda.steps)}
    <Finale
      score={view.battles?.score ?? null}
      title={m.wall_thanks()}
      note={m.end_games_played({ count: gamesIn(view) })}
    />
  {:else if protocol.lecture}
    {@const lecture = lectureFor(protocol.lecture, view)}
    {@const last = view.played.findLast(({ meeting }) => meeting === view.meeting)}
    <!-- A meeting without battles or nights gets the key points of its last lesson. -->
    {@const hasSeries = view.agenda.steps.some((one) => ['battles', 'nights'].includes(traitsOf(one).games ?? ''))}
    {@const lesson = hasSeries ? undefined : protocol.lessons?.builtIn.find(({ id }) => id === last?.lesson)}
    {@const homework = projectedHomework(view)}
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
  {/if}
{/snippet}

<style>
  .result {
    order: -1;
  }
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
