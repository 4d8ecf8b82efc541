<script lang="ts">
  import type { Slide } from '#shared/class/meetings/agenda/agenda.ts';
  import { PAXOS_PLAN } from '#shared/protocols/paxos/puzzles/plan.ts';
  import { movesNamed, positionsOf } from '#shared/protocols/paxos/puzzles/moves.ts';
  import type { Setup } from '#shared/protocols/paxos/puzzles/position.ts';
  import NetworkPicture from '#client/learning/course/NetworkPicture.svelte';
  import { broadcast, valleyPictureOf } from '#client/learning/course/opening-messages.ts';
  import { m } from '#messages';
  import SlideBoard from '#client/learning/puzzles/SlideBoard.svelte';
  import { boardPositionOf } from '../puzzles/board-position.ts';
  import { turnWords } from '../puzzles/words.ts';
  import { lecture } from './lecture.ts';

  /** Shows a slide's picture. A story's board comes with the rule at work and the moves made so far. */
  let { slide, beat, night }: { slide: Slide; beat: number; night?: string | undefined } = $props();

  const SETUP: Setup = { plan: PAXOS_PLAN, cast: { generals: 3, officers: 2 } };
  const DISAGREEMENT = [
    ...broadcast(1, '06:00', (to) => (to === 1 ? 'delivered' : 'lost')).filter(({ to }) => to !== 3),
    ...broadcast(2, '07:00', () => 'delivered').filter(({ to }) => to === 3),
  ];
  const RULES: Partial<Record<Slide, () => string>> = {
    'phase-1': m.slide_prepare_rule,
    'phase-2': m.slide_accept_rule,
    failure: m.slide_adopt_rule,
  };

  const { animation } = $derived(lecture.slides[slide]);
</script>

{#if night !== undefined}
  <div class="picture night">
    {#await import('../march/NightPicture.svelte') then picture}<picture.default {night} />{/await}
  </div>
{:else if slide === 'problem'}
  <SlideBoard picture={valleyPictureOf(DISAGREEMENT, m.term_red())} />
{:else if slide === 'purpose'}
  <div class="picture"><NetworkPicture messages={broadcast(1, '06:00', () => 'delivered')} /></div>
{:else if animation !== undefined}
  {const moves = $derived(animation.moves.slice(0, beat))}
  {const game = $derived(positionsOf(SETUP, movesNamed(SETUP, [...animation.before, ...moves])))}
  {#key slide}
    <SlideBoard picture={boardPositionOf(SETUP, game)} />
    <div>
      <p class="card">{RULES[slide]?.()}</p>
      <ol aria-live="polite">
        {#each moves as _, i (i)}
          <li class={{ muted: i + 1 < moves.length }}>
            {turnWords(SETUP, game.slice(0, animation.before.length + i + 2))}
          </li>
        {/each}
      </ol>
    </div>
  {/key}
{/if}

<style>
  .picture {
    align-self: center;
  }
  .night {
    aspect-ratio: 9 / 4;
    overflow: hidden;
    border: 2px solid var(--line);
    background: var(--valley);
  }
  ol {
    display: grid;
    gap: 0.56em;
    font-size: max(var(--text-2), 0.78em);
  }
  p {
    margin-bottom: 0.74em;
    padding: 0.52em 0.74em;
    font: 700 max(var(--text-2), 0.84em) / 1.25 var(--font-display);
  }
</style>
