<script lang="ts" module>
  import type { OwnQuestion } from '../../shared/class/model/questions.ts';
  import type { DeskView } from '../../shared/wire/class-view.ts';
  import type { ClassModel } from '../class/class-model.svelte.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { firstLine } from '../words/first-line.ts';
  import type { DashboardProps, EditorProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const ticket: StepViews<'ticket'> = {
    name: m.plan_ticket,
    about: m.plan_about_ticket,
    summary: ({ questions: { length } = [] }) =>
      length > 0 ? m.own_question_ticket_summary({ count: length }) : m.plan_ticket_words(),
    outline: ({ questions = [] }) => questions.map(({ text }) => firstLine(text)),
    blank: () => ({ kind: 'ticket', minutes: 6 }),
    notes: () => ({ goal: m.notes_ticket_goal, say: m.notes_ticket_say, tip: m.notes_ticket_tip }),
    start: m.plan_next_ticket,
    nextWarning: ({ view: { ticket } }) =>
      ticket.finished < ticket.students ? m.plan_next_unfinished({ count: ticket.students - ticket.finished }) : '',
    backWarning: ({ view: { ticket } }) => (ticket.finished + ticket.finishing > 0 ? m.ticket_back() : ''),
    dashboard,
    projector,
    phone,
    editor,
  };

  export { ticketResults, ticketWall };
</script>

{#snippet ticketResults(model: ClassModel, view: DeskView)}
  <Later part={() => import('./ticket/TicketResults.svelte')}>
    {#snippet children(TicketResults)}<TicketResults {model} {view} />{/snippet}
  </Later>
{/snippet}

{#snippet ticketWall(view: DeskView, left: number | null)}
  <Later part={() => import('./ticket/WallTicket.svelte')}>
    {#snippet children(WallTicket)}<WallTicket of={view.settings.room} ticket={view.ticket} {left} />{/snippet}
  </Later>
{/snippet}

{#snippet dashboard({ model, view }: DashboardProps<'ticket'>)}
  <p class="heading-5">{m.quiz_finished({ count: view.ticket.finished, all: view.ticket.students })}</p>
  {@render ticketResults(model, view)}
{/snippet}

{#snippet projector({ view, left }: ProjectorProps<'ticket'>)}{@render ticketWall(view, left)}{/snippet}

{#snippet phone({ model, view, room, notices }: PhoneProps)}
  {#if view.quiz?.purpose === 'ticket'}{@const { quiz } = view}{@render notices()}<Later
      part={() => import('./ticket/ExitTicket.svelte')}
    >
      {#snippet children(ExitTicket)}<ExitTicket {model} {view} {quiz} />{/snippet}
    </Later>{:else}{@render room()}{/if}
{/snippet}

{#snippet editor({ view, step, checked, onchange }: EditorProps<'ticket'>)}
  <Later part={() => import('../questions/TicketQuestions.svelte')}>
    {#snippet children(TicketQuestions)}
      <TicketQuestions
        questions={step.questions ?? []}
        of={view.settings.room}
        {checked}
        fixed={view.ticket.fixed}
        onchange={(questions: readonly OwnQuestion[]) => onchange({ ...step, questions })}
      />
    {/snippet}
  </Later>
{/snippet}
