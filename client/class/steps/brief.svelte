<script lang="ts" module>
  import { m } from '../../platform/i18n/generated/messages.js';
  import { SLIDES, type SlidePlace } from '../../../shared/class/model/plan.ts';
  import SlideCanvas from '../../ui/parts/SlideCanvas.svelte';
  import WithAnyProtocol from '../../ui/parts/WithAnyProtocol.svelte';
  import StepLayout from '../rooms/StepLayout.svelte';
  import SlideButtons from './SlideButtons.svelte';
  import { withText } from './step-notes.ts';
  import BriefSlide from './BriefSlide.svelte';
  import type { DashboardProps, Press, ProjectorProps, StepInfo, AtStep } from './step-views.ts';

  export const info: StepInfo<'brief'> = {
    about: m.plan_about_brief,
    summary: () => m.plan_brief_words(),
    blank: () => ({ kind: 'brief', minutes: 7 }),
    slideNotes: ({ slideNotes = {}, ...step }, { slides }) =>
      SLIDES.map((name, slide) => ({
        slide,
        heading: m.plan_slide({ number: slide + 1, title: slides[name].title() }),
        builtIn: slides[name].notes,
        own: slideNotes[name],
        with(text) {
          const changed = withText(slideNotes, name, text, slides[name].notes);
          return Object.keys(changed).length === 0 ? step : { ...step, slideNotes: changed };
        },
      })),
    start: m.plan_next_brief,
    next: (at) => slidePress(at, 1),
    back: (at) => slidePress(at, -1),
  };

  /** Where one click leads. Undefined beyond either end of the briefing. */
  function placeBeside({ view: { agenda }, protocol }: Pick<AtStep<'brief'>, 'view' | 'protocol'>, by: 1 | -1) {
    const places = SLIDES.flatMap((name, slide) => {
      const { story, title } = protocol.lecture?.slides[name] ?? {};
      const beats = story?.moves.length ?? 0;
      return Array.from({ length: beats + 1 }, (_, beat) => ({ slide, beat, beats, title }));
    });
    return places[places.findLastIndex(({ slide, beat }) => slide === agenda.slide && beat <= agenda.beat) + by];
  }

  function slidePress(at: AtStep<'brief'>, by: 1 | -1): Press | null {
    const place = placeBeside(at, by);
    if (place === undefined) return null;
    const { slide, beat, beats, title } = place;
    const isMove = slide === at.view.agenda.slide && beat > 0;
    return {
      name: isMove
        ? m.plan_next_move({ number: beat, count: beats })
        : m.plan_next_slide({ number: slide + 1, count: SLIDES.length }),
      hint: title?.() ?? '',
      command: { type: 'slide', slide, ...(beat > 0 && { beat }) },
    };
  }

  export { contents, projector };
</script>

<script lang="ts">
  let { model, view, protocol, onroom, notes }: DashboardProps<'brief'> = $props();

  const titles = $derived(SLIDES.map((name) => protocol.lecture?.slides[name].title() ?? ''));
  const next = $derived(placeBeside({ view, protocol }, 1));
</script>

{#snippet preview(caption: string, place: SlidePlace)}
  <figure class="stack-1">
    <figcaption class="small muted">{caption}</figcaption>
    <div inert><SlideCanvas preview><BriefSlide {protocol} {place} /></SlideCanvas></div>
  </figure>
{/snippet}

<StepLayout {model} {view} {onroom}>
  {#snippet actions()}
    <SlideButtons {model} label={m.plan_wall_brief()} {titles} current={view.agenda.slide} />
  {/snippet}
  {#snippet aside()}
    {#if next !== undefined}{@render preview(m.plan_slide_coming(), next)}{/if}
    {@render notes()}
  {/snippet}
  {@render preview(m.plan_wall(), view.agenda)}
</StepLayout>

{#snippet contents({ view, protocol }: Pick<AtStep<'brief'>, 'view' | 'protocol'>)}
  <WithAnyProtocol of={view.settings.room}>
    {#each SLIDES as name, slide (name)}
      <div class="ruled">
        <BriefSlide phone {protocol} place={{ slide, beat: protocol.lecture?.slides[name].story?.moves.length ?? 0 }} />
      </div>
    {/each}
  </WithAnyProtocol>
{/snippet}

{#snippet projector({ view, protocol }: ProjectorProps<'brief'>)}
  <SlideCanvas><BriefSlide {protocol} place={view.agenda} /></SlideCanvas>
{/snippet}
