<script lang="ts" module>
  import { m } from '#messages';
  import { firstLine } from '#client/ui/words/first-line.ts';
  import StepLayout from '../rooms/StepLayout.svelte';
  import OwnSlide from './OwnSlide.svelte';
  import SlideButtons from './SlideButtons.svelte';
  import SlidesEditor from './SlidesEditor.svelte';
  import type { StepContext, StepPanelProps, EditorProps, StepAction, ProjectorProps, StepInfo } from './step-views.ts';

  function turn({ view, step }: StepContext<'slides'>, by: 1 | -1): StepAction | null {
    const slide = view.agenda.slide + by;
    const text = step.slides[slide];
    if (text === undefined) return null;
    const name = m.plan_next_slide({ number: slide + 1, count: step.slides.length });
    return { name, hint: firstLine(text), about: step, command: { type: 'slide', slide } };
  }

  export const info: StepInfo<'slides'> = {
    publicName: m.slides_heading,
    about: m.plan_about_slides,
    summary: (step) => firstLine(step.slides[0] ?? '') || m.slides_count({ count: step.slides.length }),
    outline: (step) => step.slides.map((text, i) => m.plan_slide({ number: i + 1, title: firstLine(text) })),
    material: ({ slides, rich = false }) => slides.map((text) => ({ text, rich })),
    blank: () => ({ kind: 'slides', minutes: 3, slides: [''], rich: true }),
    start: m.slides_start,
    next: (at) => turn(at, 1),
    back: (at) => turn(at, -1),
  };

  export { projector, editor };
</script>

<script lang="ts">
  let { model, view, step, onroom, notes }: StepPanelProps<'slides'> = $props();
</script>

<StepLayout {model} {view} {onroom} aside={notes}>
  {#snippet actions()}
    <SlideButtons {model} label={m.plan_slides()} titles={step.slides.map(firstLine)} current={view.agenda.slide} />
  {/snippet}
  <OwnSlide preview text={step.slides[view.agenda.slide] ?? ''} rich={step.rich} />
</StepLayout>

{#snippet projector({ view, step }: ProjectorProps<'slides'>)}
  <h1 class="hidden">{step.title ?? m.slides_heading()}</h1>
  <OwnSlide text={step.slides[view.agenda.slide] ?? ''} rich={step.rich} />
{/snippet}

{#snippet editor({ step, onchange }: EditorProps<'slides'>)}
  <SlidesEditor
    rich={step.rich}
    onrich={() => onchange({ ...step, rich: true })}
    slides={step.slides}
    onchange={(texts: readonly string[]) => onchange({ ...step, slides: texts })}
  />
{/snippet}
