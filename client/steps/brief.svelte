<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { SLIDES } from '../../shared/class/model/plan.ts';
  import type { DeskView } from '../../shared/wire/class-view.ts';
  import { placeBeside } from './brief/slide-order.ts';
  import type { DashboardProps, PhoneProps, Press, ProjectorProps, StepViews } from './step-views.ts';

  export const brief: StepViews<'brief'> = {
    name: m.plan_brief,
    about: m.plan_about_brief,
    summary: () => m.plan_brief_words(),
    blank: () => ({ kind: 'brief', minutes: 7 }),
    notes: ({ slides }, { agenda }) => slides[SLIDES[agenda.slide] ?? 'problem'].notes,
    start: m.plan_next_brief,
    next: ({ view }) => slidePress(view, 1),
    back: ({ view }) => slidePress(view, -1),
    dashboard,
    projector,
    phone,
    editor: null,
  };

  function slidePress(view: DeskView, by: 1 | -1): Press | null {
    const place = placeBeside(view, by);
    if (place === undefined) return null;
    const { slide, beat, beats, title } = place;
    const isMove = slide === view.agenda.slide && beat > 0;
    return {
      name: isMove
        ? m.plan_next_move({ number: beat, count: beats })
        : m.plan_next_slide({ number: slide + 1, count: SLIDES.length }),
      hint: title,
      command: { type: 'slide', slide, ...(beat > 0 && { beat }) },
    };
  }
</script>

{#snippet dashboard({ model, view }: DashboardProps<'brief'>)}
  <Later part={() => import('./brief/BriefNow.svelte')}>
    {#snippet children(BriefNow)}<BriefNow {model} {view} />{/snippet}
  </Later>
{/snippet}

{#snippet projector({ view: { settings, agenda } }: ProjectorProps<'brief'>)}
  <Later part={() => import('./brief/BriefSlide.svelte')}>
    {#snippet children(BriefSlide)}<BriefSlide of={settings.room} slide={agenda.slide} beat={agenda.beat} />{/snippet}
  </Later>
{/snippet}

{#snippet phone({ room }: PhoneProps)}
  {@render room()}
{/snippet}
