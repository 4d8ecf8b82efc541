<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { titleWith } from '../dashboard/lessons/lesson-titles.ts';
  import { backWarning, gamesUnderWay } from './game-warnings.ts';
  import type { DashboardProps, EditorProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const play: StepViews<'play'> = {
    name: m.plan_play,
    about: m.plan_about_play,
    summary: ({ lesson, settings }, { lessons }) => {
      if (settings !== undefined) return m.plan_play_own();
      return lesson === undefined
        ? m.plan_play_free()
        : lesson === null
          ? m.plan_play_all()
          : titleWith(lesson, lessons);
    },
    blank: () => ({ kind: 'play', minutes: 10, lesson: null }),
    notes: ({ notes }) => notes.play,
    start: m.plan_next_play,
    nextWarning: (at) => (gamesUnderWay(at) > 0 ? m.plan_next_cuts({ count: gamesUnderWay(at) }) : ''),
    backWarning,
    returnWarning: m.plan_back_ended,
    dashboard,
    projector,
    phone,
    editor,
  };
</script>

{#snippet dashboard({ model, view, onroom }: DashboardProps<'play'>)}
  <Later part={() => import('./play/PlayNow.svelte')}>
    {#snippet children(PlayNow)}<PlayNow {model} {view} {onroom} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ model, view, left }: ProjectorProps<'play'>)}
  <Later part={() => import('./WallGame.svelte')}>
    {#snippet children(WallGame)}<WallGame {model} {view} {left} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ room }: PhoneProps)}
  {@render room()}
{/snippet}

{#snippet editor(props: EditorProps<'play'>)}
  <Later part={() => import('./play/PlayEditor.svelte')}>
    {#snippet children(PlayEditor)}<PlayEditor {...props} />{/snippet}
  </Later>
{/snippet}
