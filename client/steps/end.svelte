<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const end: StepViews<'end'> = {
    name: m.plan_end,
    about: m.plan_about_end,
    summary: () => m.plan_end_words(),
    blank: () => ({ kind: 'end', minutes: 3 }),
    notes: ({ notes }) => notes.end,
    start: m.plan_next_end,
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ model, view, access }: DashboardProps<'end'>)}
  <Later part={() => import('../dashboard/term/NextMeeting.svelte')}>
    {#snippet children(NextMeeting)}<NextMeeting {model} {view} />{/snippet}
  </Later>{@render access()}<Later part={() => import('../dashboard/now/TicketNow.svelte')}>
    {#snippet children(TicketNow)}<TicketNow {model} {view} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ view }: ProjectorProps<'end'>)}
  <Later part={() => import('../dashboard/wall/WallEnd.svelte')}>
    {#snippet children(WallEnd)}<WallEnd {view} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ model, view, room, notices }: PhoneProps)}
  {#if view.quiz?.purpose === 'ticket'}{@const { quiz } = view}{@render notices()}<Later
      part={() => import('../class/ExitTicket.svelte')}
    >
      {#snippet children(ExitTicket)}<ExitTicket {model} {view} {quiz} />{/snippet}
    </Later>{:else}{@render room()}{/if}
{/snippet}
