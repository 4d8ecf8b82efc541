<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { backWarning, gamesUnderWay } from './game-warnings.ts';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const missions: StepViews<'missions'> = {
    name: m.plan_missions,
    about: m.plan_about_missions,
    summary: () => m.plan_missions_words(),
    blank: () => ({ kind: 'missions', minutes: 10 }),
    notes: ({ notes }) => notes.missions,
    start: m.plan_next_missions,
    nextWarning: (at) => (gamesUnderWay(at) > 0 ? m.plan_next_stops() : ''),
    backWarning,
    returnWarning: m.plan_back_ended,
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ model, view, step, onroom }: DashboardProps<'missions'>)}
  <Later part={() => import('./missions/MissionsNow.svelte')}>
    {#snippet children(MissionsNow)}<MissionsNow {model} {view} minutes={step.minutes} {onroom} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ model, view, left }: ProjectorProps<'missions'>)}
  <Later part={() => import('./WallGame.svelte')}>
    {#snippet children(WallGame)}<WallGame {model} {view} {left} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ room }: PhoneProps)}
  {@render room()}
{/snippet}
