<script lang="ts">
  import { SLIDES } from '../../../shared/class/plan.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import Later from '../../parts/Later.svelte';
  import NotesEditor from './NotesEditor.svelte';
  import { STEP_NAMES, slideOf } from './plan-words.ts';
  import type { Lecture } from '../../class/protocol-parts.ts';

  /** The notes for the current step. During the briefing, the current slide and a list of all slides go with them. */
  let { model, view, lecture }: { model: ClassModel; view: DeskView; lecture: Lecture } = $props();

  const step = $derived(view.plan.steps[view.plan.at]?.kind ?? 'arrive');
  const slide = $derived(slideOf(view.plan));
  let open = $state(true);
  let readsAll = $state(false);
</script>

<div class="now">
  <h2 class="hidden">{STEP_NAMES[step]()}</h2>
  <Fold
    level={2}
    heading={m.notes_heading()}
    beside={step === 'brief' ? lecture.slides[slide].title() : STEP_NAMES[step]()}
    bind:open
  >
    <NotesEditor {model} {view} {lecture} />
    <button class="all bare-button" type="button" onclick={() => (readsAll = true)}>{m.notes_all()}</button>
  </Fold>
  {#if step === 'brief'}
    <div class="stack-2">
      <div class="preview" inert>
        <Later part={() => import('../wall/WallBrief.svelte')}>
          {#snippet children(WallBrief)}<WallBrief of={view.settings.room} {slide} />{/snippet}
        </Later>
      </div>
      <div class="slides" role="group" aria-label={m.plan_wall_brief()}>
        {#each SLIDES as one, i (one)}
          <button
            class="button"
            class:primary={one === slide}
            type="button"
            aria-pressed={one === slide}
            aria-label={m.plan_slide({ number: i + 1, title: lecture.slides[one].title() })}
            onclick={() => void model.teach({ type: 'slide', slide: i })}
          >
            {i + 1}
          </button>
        {/each}
      </div>
    </div>
  {/if}
</div>
{#if readsAll}
  <Later part={() => import('./PlanSheet.svelte')}>
    {#snippet children(PlanSheet)}<PlanSheet {view} {lecture} onclose={() => (readsAll = false)} />{/snippet}
  </Later>
{/if}

<style>
  .now {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    align-items: start;
    gap: var(--s-4);
  }
  .all {
    min-height: var(--touch);
    padding: 0;
    margin-bottom: calc(-1 * var(--s-3));
    font-weight: 600;
    text-align: start;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .preview {
    display: grid;
    aspect-ratio: 16 / 9;
    border: 1px solid var(--line);
  }
  .slides {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: var(--s-1);
  }
</style>
