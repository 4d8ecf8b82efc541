<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';

  import Markdown from '../parts/Markdown.svelte';
  import type { DashboardProps, PhoneProps, ProjectorProps, StepViews } from './step-views.ts';

  export const slides: StepViews<'slides'> = {
    name: m.plan_slides,
    summary: () => '',
    blank: () => ({ kind: 'slides', minutes: 3, slides: [''] }),
    notes: () => null,
    start: m.plan_slides,
    dashboard,
    projector,
    phone,
    editor: null,
  };
</script>

{#snippet dashboard({ view, step }: DashboardProps<'slides'>)}
  <Markdown text={step.slides[view.agenda.slide] ?? ''} />
{/snippet}

{#snippet projector({ view, step }: ProjectorProps<'slides'>)}
  <Markdown text={step.slides[view.agenda.slide] ?? ''} />
{/snippet}

{#snippet phone({ view, notices }: PhoneProps)}
  {@render notices()}<Markdown text={view.activity.slide ?? ''} />
{/snippet}
