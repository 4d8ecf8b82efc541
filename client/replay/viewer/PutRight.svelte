<script lang="ts">
  import type { Focus } from '#shared/engine/diagram/picture-labels.ts';
  import { m } from '#messages';
  import OverviewDiagram from '../../ui/diagram/OverviewDiagram.svelte';
  import { provideCast, useCast } from '../../ui/parts/cast.ts';
  import { sentences } from '../../ui/words/text.ts';
  import type { ReplayedGame } from './game.svelte.ts';
  import { alsoCorrectedWords, sideLineQuestion } from './questions.ts';

  /** A game as it was played, beside its corrected game if the move in focus was wrong. It names nobody, and fills its container. */
  interface Props {
    game: ReplayedGame;
    focus: Focus;
    /** False for a move that the referee stopped, which leaves nothing to correct. */
    isInRecord: boolean;
    /** What happened in the game as played. */
    words: string;
  }
  let { game, focus, isInRecord, words }: Props = $props();

  provideCast(() => game.setting);
  const cast = useCast();
  const correction = $derived(isInRecord ? game.correctionOf(focus.seq) : null);
  const corrected = $derived(correction && game.along(correction));
</script>

{#snippet side(heading: string, shown: ReplayedGame, about: string, shownFocus: Focus | undefined)}
  {const { session } = $derived(shown)}
  <section>
    <header class="breaks">
      <h2>
        {heading}
        <span class={{ 'fault-text': shown.summary(cast)?.upset === 'broken' }}>{shown.result(cast)}</span>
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
          focus={shownFocus}
          isSparse
          onpick={() => undefined}
        />
      </div>
    {/if}
  </section>
{/snippet}

<div class="sides">
  {@render side(m.replay_as_played(), game, words, focus)}
  {#if corrected?.side}
    <!-- An earlier correction renumbers the events, so the move in focus can't be found by its seq. -->
    {const isSameMove = $derived(corrected.side.line.from >= focus.seq - 1)}
    {const about = $derived(
      sentences([sideLineQuestion(corrected.side, cast), alsoCorrectedWords(corrected.side, [focus.seq])]),
    )}
    {@render side(m.replay_put_right(), corrected, about, isSameMove ? focus : undefined)}
  {/if}
</div>

<style>
  /* One above the other, so that the same moment is at the same place in both. */
  .sides {
    display: grid;
    grid-auto-rows: minmax(var(--side-height, 0), 1fr);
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
