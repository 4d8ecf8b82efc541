<script lang="ts" module>
  import { m } from '#messages';
  import { SLIDES, type SlidePosition } from '#shared/class/meetings/agenda/agenda.ts';
  import SlideCanvas from '#client/ui/parts/SlideCanvas.svelte';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';
  import { slidesIn } from '../../base/protocol-parts.ts';
  import StepLayout from '../rooms/StepLayout.svelte';
  import SlideButtons from './SlideButtons.svelte';
  import { withOwnNotes } from './step-notes.ts';
  import BriefSlide from './BriefSlide.svelte';
  import type { StepPanelProps, StepAction, ProjectorProps, StepInfo, StepContext } from './step-views.ts';

  export const info: StepInfo<'brief'> = {
    about: m.plan_about_brief,
    summary: () => m.plan_brief_words(),
    blank: () => ({ kind: 'brief', minutes: 7 }),
    name: ({ campaign }) => campaign && m.plan_brief_campaign(),
    slideNotes: ({ slideNotes = {}, ...step }, lecture) =>
      slidesIn(lecture, step).map(({ title, notes }, slide) => ({
        slide,
        heading: m.plan_slide({ number: slide + 1, title: title() }),
        builtIn: notes,
        own: slideNotes[SLIDES[slide] ?? SLIDES[0]],
        with(text) {
          const changed = withOwnNotes(slideNotes, SLIDES[slide] ?? SLIDES[0], text, notes);
          return Object.keys(changed).length === 0 ? step : { ...step, slideNotes: changed };
        },
      })),
    start: m.plan_next_brief,
    next: (at) => slidePress(at, 1),
    back: (at) => slidePress(at, -1),
  };

  /** Where one click leads. Undefined beyond either end of the briefing. */
  function positionBeside({ view: { agenda }, protocol, step }: Omit<StepContext<'brief'>, 'model'>, by: 1 | -1) {
    const positions = slidesIn(protocol.lecture, step).flatMap(({ animation, title }, slide, { length: count }) => {
      const beats = animation?.moves.length ?? 0;
      return Array.from({ length: beats + 1 }, (_, beat) => ({ slide, beat, beats, title, count }));
    });
    const isReached = ({ slide, beat }: SlidePosition): boolean =>
      slide < agenda.slide || (slide === agenda.slide && beat <= agenda.beat);
    return positions[positions.findLastIndex(isReached) + by];
  }

  function slidePress(at: StepContext<'brief'>, by: 1 | -1): StepAction | null {
    const position = positionBeside(at, by);
    if (position === undefined) return null;
    const { slide, beat, beats, title, count } = position;
    const isMove = slide === at.view.agenda.slide && beat > 0;
    return {
      name: isMove ? m.plan_next_move({ number: beat, count: beats }) : m.plan_next_slide({ number: slide + 1, count }),
      hint: title(),
      command: { type: 'slide', slide, ...(beat > 0 && { beat }) },
    };
  }

  export { contents, projector };
</script>

<script lang="ts">
  let { model, view, protocol, step, onroom, notes }: StepPanelProps<'brief'> = $props();

  const titles = $derived(slidesIn(protocol.lecture, step).map(({ title }) => title()));
  const next = $derived(positionBeside({ view, protocol, step }, 1));
</script>

{#snippet preview(caption: string, position: SlidePosition)}
  <figure class="stack-1">
    <figcaption class="small muted">{caption}</figcaption>
    <div inert>
      <SlideCanvas preview><BriefSlide {protocol} position={{ ...step, ...position }} /></SlideCanvas>
    </div>
  </figure>
{/snippet}

<StepLayout {model} {view} {onroom}>
  {#snippet actions()}
    <SlideButtons
      {model}
      label={m.plan_wall_brief()}
      {titles}
      current={Math.min(view.agenda.slide, titles.length - 1)}
    />
  {/snippet}
  {#snippet aside()}
    {#if next !== undefined}{@render preview(m.plan_slide_coming(), next)}{/if}
    {@render notes()}
  {/snippet}
  {@render preview(m.plan_wall(), view.agenda)}
</StepLayout>

{#snippet contents({ view, protocol, step }: Omit<StepContext<'brief'>, 'model'>)}
  <WithAnyProtocol of={view.settings.room}>
    {#each slidesIn(protocol.lecture, step) as { animation }, slide (slide)}
      <div class="ruled">
        <BriefSlide phone {protocol} position={{ ...step, slide, beat: animation?.moves.length ?? 0 }} />
      </div>
    {/each}
  </WithAnyProtocol>
{/snippet}

{#snippet projector({ view, protocol, step }: ProjectorProps<'brief'>)}
  <SlideCanvas><BriefSlide {protocol} position={{ ...step, ...view.agenda }} /></SlideCanvas>
{/snippet}
