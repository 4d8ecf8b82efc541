<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { proposersOf } from '../../../../shared/game/seats.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import Badge from '../../../parts/Badge.svelte';
  import { castHere } from '../../../parts/cast.ts';
  import Icon from '../../../parts/Icon.svelte';
  import Star from '../../../parts/Star.svelte';
  import Road from '../Road.svelte';
  import type { Tile } from '../tiles.ts';
  import Banners from './Banners.svelte';
  import Panorama from './Panorama.svelte';
  import type { NightStory } from './story.ts';
  import { frameAt } from './timeline.ts';

  /** The army takes fort after fort, and stops at the gap. Then the turncoat is unmasked. */
  interface Props {
    story: NightStory;
    /** How many milliseconds ago the film began for everyone else. */
    since: number;
    onend: () => void;
    /** A control at the end of the top bar. */
    children: Snippet;
  }
  let { story, since, onend, children }: Props = $props();

  const TICK_MS = 50;

  const cast = castHere();
  const began = performance.now() - untrack(() => since);
  let elapsed = $state(untrack(() => since));
  $effect(() => {
    const timer = setInterval(() => (elapsed = performance.now() - began), TICK_MS);
    return () => clearInterval(timer);
  });

  const { treason } = $derived(story);
  const { scene, run } = $derived(frameAt(elapsed, story.taken, treason !== null));
  $effect(() => {
    if (scene === 'over') untrack(onend);
  });

  const halted = $derived(scene !== 'fog' && scene !== 'march');
  const tiles = $derived(
    story.forts.map(({ tile }, i): Tile =>
      halted || i < run ? tile : { name: tile.name, note: '?', label: '', look: 'standing', army: 0 },
    ),
  );
  const [title, ...lines] = $derived.by(() => {
    if (scene === 'fog') return [m.march_dawn_opening()];
    if (scene === 'march') return [story.forts[run - 1]?.fall];
    if (scene === 'suspense') return [m.march_dawn_suspense()];
    if (scene === 'reveal' && treason) return [treason.title, ...treason.lines];
    return [story.halt, ...(story.why.length > 0 ? story.why.slice(0, 2) : story.prizes)];
  });
</script>

<section class="film" aria-label={m.dawn_film()}>
  <div class="bar">
    <p class="row-2 heading-4"><Icon name="dawn" />{m.dawn_film()}</p>
    {@render children()}
  </div>
  <div class="stage" aria-hidden="true">
    {#if treason && (scene === 'suspense' || scene === 'reveal')}
      <div class={['suspects', scene]}>
        {#each proposersOf(story.armies.length) as seat, i (seat)}
          <p class:guilty={scene === 'reveal' && seat === treason.seat} style:--turn={i}>
            <Badge {seat} /><span data-cuts>{cast.sentence(cast.label(seat))}</span>
          </p>
        {/each}
      </div>
      {#if scene === 'reveal'}<p class="result heading-4">{treason.result}</p>{/if}
    {:else}
      <Panorama {tiles} {run} {halted} />
      <p class="score">
        {#key run}<b>{run}</b>{/key}
        {#each story.goals as goal, i (i)}{#if run >= goal}<Star earned order={0} />{/if}{/each}
      </p>
    {/if}
  </div>
  <div class="map" aria-hidden="true">
    <Road label={m.fort_all()} {tiles} {run} />
    <Banners {story} {run} />
  </div>
  <!-- The forts fall faster than a screen reader speaks. -->
  <div class={['caption', scene]} aria-live={scene === 'march' ? 'off' : 'polite'}>
    <p class="heading-5 breaks">{title}</p>
    {#if lines.length > 0}<p class="breaks">{lines.join(' ')}</p>{/if}
  </div>
</section>

<style>
  .film {
    display: grid;
    grid-template: 'bar' auto 'stage' minmax(0, 1fr) 'map' auto 'caption' auto / minmax(0, 1fr);
    height: 100%;
    background: var(--paper);
  }
  .bar {
    display: flex;
    grid-area: bar;
    align-items: center;
    justify-content: space-between;
    padding: 2px var(--s-2) 2px var(--s-3);
  }
  .stage {
    position: relative;
    display: grid;
    grid-area: stage;
    grid-template-columns: minmax(0, 1fr);
    align-content: space-evenly;
    overflow: hidden;
    background: linear-gradient(var(--valley-deep), var(--valley) 35%, #6b5262);
    color: var(--on-valley);
    text-align: center;
  }
  .map {
    display: grid;
    grid-area: map;
    gap: var(--s-1);
    padding-bottom: var(--s-1);
  }
  .score {
    --star: 2.25rem;
    position: absolute;
    top: var(--s-1);
    left: var(--s-4);
    display: flex;
    align-items: center;
    gap: var(--s-1);
  }
  .score b {
    font: 700 3.75rem / 1 var(--font-display);
    font-variant-numeric: lining-nums;
    animation: stamp 0.3s var(--ease);
  }
  .suspects {
    display: flex;
    justify-content: center;
    padding: 0 var(--s-4);
  }
  .suspects p {
    display: grid;
    flex: 0 1 7rem;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    min-width: 0;
    padding: var(--s-2) 2px;
    border-radius: var(--r-control);
    font-weight: 700;
    transition: all 0.3s var(--ease);
  }
  .suspects span {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .suspects :global(.badge) {
    width: 3.5rem;
    height: 3.5rem;
  }
  .suspects.suspense p {
    animation: fidget 0.35s calc(var(--turn) * -0.23s) infinite alternate;
  }
  .suspects.reveal p:not(.guilty) {
    transform: scale(0.7);
  }
  .guilty {
    background: var(--captured);
    color: var(--on-army);
    transform: scale(1.25) rotate(-4deg);
  }
  .result {
    padding: 0 var(--s-4);
    animation: stamp 0.4s 1.2s var(--ease) backwards;
  }
  .caption {
    display: grid;
    grid-area: caption;
    gap: var(--s-1);
    place-content: center;
    min-height: 8.25rem;
    padding: var(--s-2) var(--s-4);
    border-top: 4px solid var(--edge);
    background: var(--raised);
    text-align: center;
  }
  .caption.reveal {
    border-color: var(--violation);
    background: var(--violation-soft);
  }
  @keyframes stamp {
    from {
      opacity: 0;
      transform: scale(1.8);
    }
  }
  @keyframes fidget {
    to {
      transform: translateY(-0.75rem);
    }
  }
  @media (max-height: 500px) and (min-width: 38rem) {
    .film {
      grid-template: 'stage bar' auto 'stage caption' minmax(0, 1fr) 'map caption' auto / minmax(0, 1fr) 17rem;
    }
  }
</style>
