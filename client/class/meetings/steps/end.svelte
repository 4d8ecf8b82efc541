<script lang="ts" module>
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { lectureFor } from '../meeting-list.ts';
  import RecapLink from '../sittings/RecapLink.svelte';
  import ReleaseKeys from './ticket/ReleaseKeys.svelte';
  import TicketReview from './ticket/TicketReview.svelte';
  import StepLayout from '../rooms/StepLayout.svelte';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import ClassScore from './ClassScore.svelte';
  import Finale from './discuss/Finale.svelte';
  import KeyPoints from './KeyPoints.svelte';
  import { dashboardPanels } from './panels.ts';
  import type { StepPanelProps, ProjectorProps, StepInfo } from './step-views.ts';
  import { projector as ticketProjector } from './ticket.svelte';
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

  const { HomeworkOffer, Diagnosis, OwnResults } = dashboardPanels();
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
    <ReleaseKeys {model} {view} meeting={view.meeting} />
    <Diagnosis {model} {view} scope={{ meeting: view.meeting }} />
    <OwnResults ticket={view.ticket} scope={{ meeting: view.meeting }} {model} />
    {#if view.ticket.fixed}
      <Fold heading={m.answers_ticket_grid()}><TicketReview {model} {view} /></Fold>
    {/if}
  {/if}
</StepLayout>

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
    <KeyPoints {view} {protocol} lecture={lectureFor(protocol.lecture, view)} />
  {/if}
{/snippet}

<style>
  .result {
    order: -1;
  }
</style>
