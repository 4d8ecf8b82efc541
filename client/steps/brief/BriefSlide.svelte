<script lang="ts">
  import { SLIDES } from '../../../shared/class/model/plan.ts';
  import type { Named } from '../../../shared/game/protocol-id.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { provideCast } from '../../parts/cast.ts';
  import Part from '../../parts/Part.svelte';
  import SlideCanvas from '../../parts/SlideCanvas.svelte';

  /** A slide of the briefing. */
  let {
    of,
    slide: index,
    beat,
    preview = false,
  }: { of: Named; slide: number; beat: number; preview?: boolean } = $props();

  provideCast(() => of);

  const slide = $derived(SLIDES[index] ?? SLIDES[0]);
  const text = $derived(classPart(of, 'dashboard')?.lecture.slides[slide]);
</script>

<SlideCanvas {preview}>
  <div class="slide">
    <h1>{text?.title()}</h1>
    {#if text?.terms === undefined}
      <Part {of} name="slide">{#snippet children(Picture)}<Picture {slide} {beat} />{/snippet}</Part>
      {#if text?.points !== undefined}
        <ul>
          {#each text.points as point (point)}<li>{point()}</li>{/each}
        </ul>
      {/if}
    {:else}
      <dl>
        {#each text.terms as [story, textbook, meaning] (story)}
          <div class="card">
            <dt><b>{story()}</b> <i>{textbook()}</i></dt>
            <dd>{meaning()}</dd>
          </div>
        {/each}
      </dl>
    {/if}
  </div>
</SlideCanvas>

<style>
  .slide {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 6fr) minmax(0, 5fr);
    gap: 24px 44px;
    height: 100%;
    padding: 32px 48px;
    font-size: 32px;
    line-height: 1.3;
  }
  h1 {
    grid-column: 1 / -1;
    font: 700 54px / 1.2 var(--font-display);
  }
  ul {
    display: grid;
    align-content: center;
    gap: 32px;
  }
  dl {
    display: grid;
    grid-column: 1 / -1;
    grid-template: 1fr 1fr / 1fr 1fr;
    gap: 24px;
  }
  .card {
    padding: 24px 28px;
    font-size: 30px;
  }
  dt {
    margin-bottom: 8px;
    font: 700 38px / 1.2 var(--font-display);
  }
  i {
    display: block;
    color: var(--ink-2);
    font-style: var(--slanted);
    font-weight: 400;
  }
</style>
