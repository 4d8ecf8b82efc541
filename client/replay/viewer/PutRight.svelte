<script lang="ts">
  import type { Focus } from '#shared/engine/diagram/picture-labels.ts';
  import { m } from '#messages';
  import OverviewDiagram from '../../ui/diagram/OverviewDiagram.svelte';
  import { provideCast, useCast } from '../../ui/parts/cast.ts';
  import type { ReplayedGame } from './game.svelte.ts';
  import { sideLineQuestion } from './questions.ts';

  /** A game as it was played, beside the same game with a mistake corrected. It names nobody, and fills its container. */
  interface Props {
    game: ReplayedGame;
    focus: Focus;
    /** False if the record has nothing to correct at that move, and the game then stands alone. */
    isMistake: boolean;
    /** What happened in the game as played. */
    words: string;
  }
  let { game, focus, isMistake, words }: Props = $props();

  provideCast(() => game.setting);
  const cast = useCast();
  const correction = $derived(isMistake ? game.correctionOf(focus.seq) : null);
  const corrected = $derived(correction && game.along(correction));

  const isBroken = (one: ReplayedGame): boolean => one.summary(cast)?.upset === 'broken';

  /** A broken game may have been stopped early, so its correction's own ending would say little. */
  const resultOf = (one: ReplayedGame): string =>
    isBroken(game) && !isBroken(one) ? m.replay_holds() : one.result(cast);
</script>

{#snippet side(heading: string, shown: ReplayedGame, about: string)}
  {const { session } = $derived(shown)}
  <section>
    <header class="breaks">
      <h2>
        {heading}
        <span class={{ 'fault-text': isBroken(shown) }}>{resultOf(shown)}</span>
      </h2>
      <p class="muted">{about}</p>
    </header>
    {#if session.kind === 'record'}
      {const { index } = $derived(session)}
      <div inert>
        <OverviewDiagram
          {index}
          seq={shown.head.last}
          moment={index.drawing.at}
          veiled
          {focus}
          isSparse
          onpick={() => undefined}
        />
      </div>
    {/if}
  </section>
{/snippet}

<div class="sides">
  {@render side(m.replay_as_played(), game, words)}
  {#if corrected?.side}{@render side(m.replay_put_right(), corrected, sideLineQuestion(corrected.side, cast))}{/if}
</div>

<style>
  /* One above the other, so that the same moment is at the same place in both. */
  .sides {
    display: grid;
    grid-auto-rows: minmax(0, 1fr);
    gap: 0.4em;
    height: 100%;
  }
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    background: var(--raised);
  }
  /* The letters that matter can be seen from the back of the room. */
  section :global(.in-small:not(.pale) :is(.thin, .dashed, .thick)) {
    stroke-width: 2.2;
  }
  header {
    padding: 0.3em 0.6em 0;
  }
  h2 {
    font: 400 1.1em / 1.2 var(--font-body);
  }
  span {
    font: 600 1.1em / 1.2 var(--font-display);
  }
  p {
    font-size: 0.9em;
    line-height: 1.25;
  }
</style>
