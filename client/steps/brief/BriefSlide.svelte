<script lang="ts">
  import { SLIDES } from '../../../shared/class/plan.ts';
  import type { Named } from '../../../shared/protocols.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { provideCast } from '../../parts/cast.ts';
  import Part from '../../parts/Part.svelte';

  /** A slide of the briefing. It is laid out at one size and scaled to fit, so the dashboard's preview is exact. */
  let { of, slide: index, beat }: { of: Named; slide: number; beat: number } = $props();

  const WIDTH = 1280;
  const HEIGHT = 720;

  provideCast(() => of);

  const slide = $derived(SLIDES[index] ?? SLIDES[0]);
  const text = $derived(classPart(of, 'dashboard')?.lecture.slides[slide]);

  let width = $state(0);
  let height = $state(0);
</script>

<div class="frame" bind:clientWidth={width} bind:clientHeight={height}>
  <div
    class="slide"
    style:width="{WIDTH}px"
    style:height="{HEIGHT}px"
    style:scale={Math.min(width / WIDTH, height / HEIGHT)}
  >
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
</div>

<style>
  .frame {
    position: relative;
    overflow: hidden;
    background: var(--paper);
  }
  .slide {
    position: absolute;
    top: 50%;
    left: 50%;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 6fr) minmax(0, 5fr);
    gap: 24px 44px;
    padding: 32px 48px;
    font-size: 32px;
    line-height: 1.3;
    translate: -50% -50%;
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
