<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const arrive: StepViews<'arrive'> = {
    name: m.plan_arrive,
    about: m.plan_about_arrive,
    summary: () => '',
    blank: () => ({ kind: 'arrive', minutes: 3 }),
    notes: () => ({ goal: m.notes_arrive_goal, say: m.notes_arrive_say, tip: m.notes_arrive_tip }),
    start: m.plan_arrive,
    showsCode: true,
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ model, view, access }: DashboardProps<'arrive'>)}
  <Later part={() => import('./arrive/ArriveNow.svelte')}>
    {#snippet children(ArriveNow)}<ArriveNow {model} {view} {access} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ view }: ProjectorProps<'arrive'>)}
  <Later part={() => import('../dashboard/wall/WallCode.svelte')}>
    {#snippet children(WallCode)}<WallCode {view} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ room }: PhoneProps)}
  {@render room()}
{/snippet}
