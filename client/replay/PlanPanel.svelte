<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import FactList from './FactList.svelte';
  import { castHere } from '../parts/cast.ts';
  import { offerGoTo } from '../parts/event-target.ts';
  import type { ReplayedGame } from './game.svelte.ts';
  import { showThere, type Playhead } from './playhead.svelte.ts';

  /** Takes the verdict's place in a game that follows a plan: the outcome, the plan's fault and the facts. */
  let { game, head }: { game: ReplayedGame; head: Playhead } = $props();

  const cast = castHere();
  const story = $derived(game.story(cast));

  offerGoTo((seq) => showThere(head, seq));
</script>

{#if story !== null}
  <section class="card stack-3 pad-4-5" aria-labelledby="plan-heading">
    <h2 class="heading-5" class:fault-text={story.upset === 'broken'} id="plan-heading">{story.headline.words}</h2>
    <p class="readable">{[m.replay_plan_followed(), ...story.cause].join(' ')}</p>
    <FactList facts={story.facts} />
  </section>
{/if}
