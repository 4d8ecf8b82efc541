<script lang="ts" module>
  import type { DeskView } from '../../shared/wire/class-view.ts';
  import HomeworkList from '../class/HomeworkList.svelte';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';
  import { ticket, ticketResults, ticketWall } from './ticket.svelte';

  /** The key points would give answers away, so they wait for those who have begun the ticket, or for Next. */
  const finishing = ({ agenda, ticket }: DeskView): number => (agenda.slide === 0 ? ticket.finishing : 0);

  export const end: StepViews<'end'> = {
    name: m.plan_end,
    about: m.plan_about_end,
    summary: () => m.plan_end_words(),
    blank: () => ({ kind: 'end', minutes: 3 }),
    notes: ({ notes }) => notes.end,
    start: m.plan_next_end,
    next({ view }) {
      const count = finishing(view);
      const command = { type: 'slide', slide: 1 } as const;
      return count === 0 ? null : { name: m.end_show_points(), warning: m.end_cuts_short({ count }), command };
    },
    back: ({ view }) =>
      view.agenda.slide === 0 ? null : { name: m.end_more_time(), command: { type: 'slide', slide: 0 } },
    backWarning: ({ view: { agenda } }) => (agenda.steps[agenda.at - 1]?.kind === 'ticket' ? m.end_back() : ''),
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ model, view, access }: DashboardProps<'end'>)}
  {#if finishing(view) > 0}<p class="bold" role="status">{m.end_finishing({ count: finishing(view) })}</p>{/if}
  {@render ticketResults(model, view)}
  <Later part={() => import('../dashboard/term/NextMeeting.svelte')}>
    {#snippet children(NextMeeting)}<NextMeeting {model} {view} />{/snippet}
  </Later>
  {@render access()}
{/snippet}

{#snippet projector({ view }: ProjectorProps<'end'>)}
  {#if finishing(view) > 0}{@render ticketWall(view, null)}{:else}
    <Later part={() => import('./end/WallEnd.svelte')}>
      {#snippet children(WallEnd)}<WallEnd {view} />{/snippet}
    </Later>
  {/if}
{/snippet}

{#snippet phone(props: PhoneProps)}
  {@const { model, view, room, notices } = props}
  {#if view.quiz?.purpose === 'ticket'}{@render ticket.phone(props)}{:else}
    {@const hasMarks = view.marks.activities.offered > 0}
    {@const isGame = view.place !== null && !model.rooms.get(view.place.room)?.view?.mission}
    <!-- A ticket's results matter more than the game before it, and the last mission was probably cut short. -->
    {@const showsRoom = !hasMarks || (isGame && !view.marks.graded?.answered)}
    {#if !showsRoom}{@render notices()}
      <h1 class="hidden">{m.plan_end()}</h1>{/if}
    {#if view.homework.length > 0 && (!showsRoom || view.place)}<div class="page-body">
        <HomeworkList {view} />
      </div>{/if}
    {#if hasMarks}
      <Later part={() => import('../class/MeetingMarks.svelte')}>
        {#snippet children(MeetingMarks)}<MeetingMarks {model} {view} />{/snippet}
      </Later>
    {/if}
    {#if showsRoom}{@render room()}{/if}
  {/if}
{/snippet}
