<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { SLIDES } from '../../shared/class/plan.ts';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const brief: StepViews<'brief'> = {
    name: m.plan_brief,
    about: m.plan_about_brief,
    summary: () => m.plan_brief_words(),
    blank: () => ({ kind: 'brief', minutes: 7 }),
    notes: ({ slides }, { agenda }) => slides[SLIDES[agenda.slide] ?? 'problem'].notes,
    start: m.plan_next_brief,
    next: ({
      view: {
        agenda: { slide },
      },
    }) =>
      slide + 1 in SLIDES
        ? {
            name: m.plan_next_slide({ number: slide + 2, count: SLIDES.length }),
            command: { type: 'slide', slide: slide + 1 },
          }
        : null,
    back: ({
      view: {
        agenda: { slide },
      },
    }) => (slide > 0 ? { name: m.plan_slide_back(), command: { type: 'slide', slide: slide - 1 } } : null),
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ view }: DashboardProps<'brief'>)}
  <Later part={() => import('../dashboard/now/WhoIsHere.svelte')}>
    {#snippet children(WhoIsHere)}<WhoIsHere {view} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ view }: ProjectorProps<'brief'>)}
  <Later part={() => import('../dashboard/wall/WallBrief.svelte')}>
    {#snippet children(WallBrief)}<WallBrief
        of={view.settings.room}
        slide={SLIDES[view.agenda.slide] ?? 'problem'}
      />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ room }: PhoneProps)}
  {@render room()}
{/snippet}
