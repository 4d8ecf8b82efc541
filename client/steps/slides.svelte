<script lang="ts" module>
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { firstLine } from '../words/first-line.ts';
  import type {
    AtStep,
    DashboardProps,
    EditorProps,
    PhoneProps,
    Press,
    ProjectorProps,
    StepViews,
  } from './step-views.ts';

  function turn({ view, step }: AtStep<'slides'>, by: 1 | -1): Press | null {
    const slide = view.agenda.slide + by;
    const text = step.slides[slide];
    if (text === undefined) return null;
    const name = m.plan_next_slide({ number: slide + 1, count: step.slides.length });
    return { name, hint: firstLine(text), command: { type: 'slide', slide } };
  }

  export const slides: StepViews<'slides'> = {
    name: m.plan_slides,
    publicName: m.slides_heading,
    about: m.plan_about_slides,
    summary: (step) => firstLine(step.slides[0] ?? '') || m.slides_count({ count: step.slides.length }),
    outline: (step) => step.slides.map((text, i) => m.plan_slide({ number: i + 1, title: firstLine(text) })),
    blank: () => ({ kind: 'slides', minutes: 3, slides: [''] }),
    notes: () => null,
    start: m.slides_start,
    next: (at) => turn(at, 1),
    back: (at) => turn(at, -1),
    dashboard,
    projector,
    phone,
    editor,
  };
</script>

{#snippet shown(text = '', preview = false)}
  <Later part={() => import('./slides/OwnSlide.svelte')}>
    {#snippet children(OwnSlide)}<OwnSlide {text} {preview} />{/snippet}
  </Later>
{/snippet}

{#snippet dashboard({ model, view, step }: DashboardProps<'slides'>)}
  <div class="stack-2 readable">
    {@render shown(step.slides[view.agenda.slide], true)}
    <div class="line-1" role="group" aria-label={m.plan_slides()}>
      {#each step.slides.length > 1 ? step.slides : [] as text, slide (slide)}
        <button
          class="button square"
          class:primary={slide === view.agenda.slide}
          type="button"
          aria-pressed={slide === view.agenda.slide}
          aria-label={m.plan_slide({ number: slide + 1, title: firstLine(text) })}
          onclick={() => void model.teach({ type: 'slide', slide })}
        >
          {slide + 1}
        </button>
      {/each}
    </div>
  </div>
{/snippet}

{#snippet projector({ view, step }: ProjectorProps<'slides'>)}
  <h1 class="hidden">{step.title ?? m.slides_heading()}</h1>
  {@render shown(step.slides[view.agenda.slide])}
{/snippet}

{#snippet phone({ view, notices }: PhoneProps)}
  {@render notices()}
  <div class="page-body large">
    <h1 class="hidden">{m.slides_heading()}</h1>
    <div class="card pad-4 readable" aria-live="polite">
      <Later part={() => import('../parts/Markdown.svelte')}>
        {#snippet children(Markdown)}<Markdown text={view.activity.slide ?? ''} />{/snippet}
      </Later>
    </div>
  </div>
{/snippet}

{#snippet editor({ step, onchange }: EditorProps<'slides'>)}
  <Later part={() => import('./slides/SlidesEditor.svelte')}>
    {#snippet children(SlidesEditor)}
      <SlidesEditor
        slides={step.slides}
        onchange={(texts: readonly string[]) => onchange({ ...step, slides: texts })}
      />
    {/snippet}
  </Later>
{/snippet}
