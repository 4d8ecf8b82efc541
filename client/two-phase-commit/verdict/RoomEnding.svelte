<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Reached } from '../../../shared/lessons/goals.ts';
  import type { Verdict } from '../../../shared/two-phase-commit/judge.ts';
  import Debrief from '../../course/Debrief.svelte';
  import { lessonPlayed } from '../../lessons/lesson-at.ts';
  import { goalsHeadline } from '../../words/lesson-result.ts';
  import type { Headline } from '../../words/protocol-words.ts';
  import { castHere } from '../../parts/cast.ts';
  import GameEnding from '../../room/GameEnding.svelte';
  import { headlineOf, storyOf } from './story.ts';
  import type { EndingProps } from '../../room/protocol-parts.ts';

  let { model, view, verdict, game, lead, next }: EndingProps<Verdict> = $props();

  const cast = castHere();
  const facts = $derived(storyOf(verdict, cast));
  const lesson = $derived(lessonPlayed(view));
  const seat = $derived(model.play?.seat ?? null);
  const outcome = $derived(headlineOf(verdict, view.you.role === 'red'));
  /** A split matters more than which goal was missed. */
  const split = $derived(verdict.outcome === 'broken' ? outcome.words : undefined);

  const lessonHeadline = (goals: readonly Reached[], acted: boolean): Headline =>
    seat === null || lesson === null ? outcome : goalsHeadline({ lesson, goals, acted }, outcome.words, split);
</script>

{#if lesson !== null && view.game !== null}
  <Debrief {model} {view} {lesson} {verdict} session={view.game.session} role={seat} headlineOf={lessonHeadline} {next}>
    {#snippet ending(headline: Headline, result: Snippet, story: Snippet)}
      <GameEnding {view} {headline} {verdict} {game} {facts} lead={result} children={story} />
    {/snippet}
  </Debrief>
{:else}
  <GameEnding {view} headline={outcome} {verdict} {game} {facts} {lead} />
{/if}
