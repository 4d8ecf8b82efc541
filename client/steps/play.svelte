<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { titleWith } from '../dashboard/lessons/lesson-titles.ts';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const play: StepViews<'play'> = {
    name: m.plan_play,
    summary: ({ lesson }, { lessons }) =>
      lesson === undefined ? m.plan_play_free() : lesson === null ? m.plan_play_all() : titleWith(lesson, lessons),
    blank: () => ({ kind: 'play', minutes: 10, lesson: null }),
    notes: ({ notes }) => notes.play,
    start: m.plan_next_play,
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ model, view, onroom }: DashboardProps<'play'>)}
  <Later part={() => import('../dashboard/now/GameNow.svelte')}>
    {#snippet children(GameNow)}<GameNow {model} {view} {onroom} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ model, view, left }: ProjectorProps<'play'>)}
  <Later part={() => import('../dashboard/wall/WallGame.svelte')}>
    {#snippet children(WallGame)}<WallGame {model} {view} {left} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ room }: PhoneProps)}
  {@render room()}
{/snippet}
