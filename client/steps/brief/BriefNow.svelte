<script lang="ts">
  import { SLIDES } from '../../../shared/class/model/plan.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { m } from '../../i18n/generated/messages.js';
  import BriefSlide from './BriefSlide.svelte';
  import { placeBeside } from './slide-order.ts';

  /** What the projector shows now and after the next click, and a way to any slide. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const slides = $derived(classPart(view.settings.room, 'dashboard')?.lecture.slides);
  const next = $derived(placeBeside(view, 1));
</script>

{#snippet preview(caption: string, { slide, beat }: { slide: number; beat: number })}
  <figure class="stack-1">
    <figcaption class="small muted">{caption}</figcaption>
    <div inert><BriefSlide preview of={view.settings.room} {slide} {beat} /></div>
  </figure>
{/snippet}

<div class="previews">
  {@render preview(m.plan_wall(), view.agenda)}
  {#if next !== undefined}{@render preview(m.plan_slide_coming(), next)}{/if}
</div>
<div class="wrap-2" role="group" aria-label={m.plan_wall_brief()}>
  {#each SLIDES as name, slide (name)}
    <button
      class="button square"
      class:primary={slide === view.agenda.slide}
      aria-pressed={slide === view.agenda.slide}
      aria-label={m.plan_slide({ number: slide + 1, title: slides?.[name].title() ?? '' })}
      title={slides?.[name].title()}
      onclick={() => void model.teach({ type: 'slide', slide })}
    >
      {slide + 1}
    </button>
  {/each}
</div>

<style>
  .previews {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    align-items: start;
    gap: var(--s-4);
  }
  figure {
    margin: 0;
  }
  @media (max-width: 40rem) {
    .previews {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
