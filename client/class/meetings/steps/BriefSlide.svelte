<script lang="ts">
  import { SLIDES, type StepView } from '#shared/class/meetings/agenda/agenda.ts';
  import type { BasePageProtocol } from '#client/protocol.ts';
  import { slidesIn } from '../../base/protocol-parts.ts';

  interface Props {
    protocol: BasePageProtocol;
    position: NonNullable<StepView['briefing']>;
    phone?: boolean;
  }
  let { protocol, position, phone = false }: Props = $props();

  const slide = $derived(SLIDES[position.slide] ?? SLIDES[0]);
  const slides = $derived(slidesIn(protocol.lecture, position));
  const text = $derived(slides[position.slide] ?? slides.at(-1));
</script>

{#if text !== undefined}
  <div class={['slide', { phone }]}>
    <svelte:element this={phone ? 'h2' : 'h1'} class="title">{text.title()}</svelte:element>
    {#if text.terms === undefined}
      {#if protocol.slide !== undefined}<protocol.slide {slide} beat={position.beat} night={text.night} />{/if}
      {#if text.points !== undefined}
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
{/if}

<style>
  .slide {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 6fr) minmax(0, 5fr);
    gap: 0.75em 1.375em;
    height: 100%;
    padding: 1em 1.5em;
    line-height: 1.3;
  }
  .title {
    grid-column: 1 / -1;
    font: 700 1.6875em / 1.2 var(--font-display);
  }
  ul {
    display: grid;
    align-content: center;
    gap: 1em;
  }
  dl {
    display: grid;
    grid-column: 1 / -1;
    grid-template: 1fr 1fr / 1fr 1fr;
    gap: 0.75em;
  }
  .card {
    padding: 0.6em 0.9em;
    font-size: 0.9375em;
  }
  dt {
    margin-bottom: 0.2em;
    font: 700 1.26em / 1.2 var(--font-display);
  }
  b {
    margin-right: 0.25em;
  }
  i {
    display: inline-block;
    color: var(--ink-2);
    font-family: var(--font-body);
    font-weight: 400;
  }
  .phone {
    --stage-width: 100%;
    --stage-height: 21rem;
    padding: 0;
    font-size: var(--text-3);
  }
  .phone,
  .phone dl {
    grid-template: none / minmax(0, 1fr);
  }
  .phone .title {
    font-size: 1.25em;
  }
</style>
