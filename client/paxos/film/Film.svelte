<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import type { Battle } from '../../../shared/paxos/judge/verdict.ts';
  import type { Seat } from '../../../shared/game/seats.ts';
  import type { Film } from '../../../shared/paxos/replay/film.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { Playhead } from '../../replay/playhead.svelte.ts';
  import { dawnWords, sceneWords } from '../words/outcome.ts';
  import FilmValley from './FilmValley.svelte';

  /** Plays the film once, automatically. A different film gets a new component. */
  let { film, battle, armies, seat }: { film: Film; battle: Battle; armies: number; seat: Seat | null } = $props();

  // The playhead treats each scene, dawn and the end as events.
  const begins = untrack(() => [
    ...film.scenes.map(({ at }) => at),
    ...(film.dawn === null ? [] : [film.dawn]),
    film.ends,
  ]);
  const head = new Playhead(begins.map((at, i) => ({ seq: i + 1, at })));

  const place = $derived(Math.max(0, head.seq - 1));
  const scene = $derived(film.scenes[film.dawn === null ? Math.min(place, film.scenes.length - 1) : place] ?? null);
  const before = $derived(scene === null ? film.accepted : (film.scenes[place - 1]?.accepted ?? []));
  const part = $derived.by(() => {
    const [begun = 0, ends] = begins.slice(place);
    return prefersReducedMotion.current || ends === undefined ? 1 : (head.moment - begun) / (ends - begun);
  });
  const caption = $derived.by(() => {
    if (scene === null) return dawnWords(battle);
    const { letter } = scene;
    return place === film.scenes.length && 'value' in letter ? m.reason_chosen(letter) : sceneWords(scene);
  });

  onMount(() => {
    if (prefersReducedMotion.current) head.seek(head.last);
    else head.play();
    return () => head.pause();
  });
</script>

<figure class="screen-only">
  <FilmValley {armies} {seat} {scene} {before} {battle} {part} />
  <figcaption class="row-2">
    <button
      class="button square"
      type="button"
      aria-label={head.playing ? m.film_pause() : m.film_play()}
      onclick={() => head.toggle()}
    >
      <Icon name={head.playing ? 'pause' : 'play'} />
    </button>
    <div class="said">
      <p>{caption}</p>
      <div class="line" aria-hidden="true"><div style:width="{(head.moment / film.ends) * 100}%"></div></div>
    </div>
  </figcaption>
</figure>

<style>
  figure {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    min-width: 0;
  }
  figcaption {
    padding: var(--s-2) 0;
  }
  .square {
    flex: none;
    border-radius: var(--r-round);
  }
  .said {
    flex: 1;
    min-width: 0;
  }
  .line {
    height: 4px;
    margin-top: var(--s-1);
    border-radius: var(--r-round);
    background: var(--edge);
  }
  .line div {
    height: 100%;
    border-radius: inherit;
    background: var(--ink-2);
  }
  @media (forced-colors: active) {
    .line {
      outline: 1px solid;
    }
    .line div {
      background: Highlight;
    }
  }
</style>
