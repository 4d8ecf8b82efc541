<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
  import { lessonPlayed } from '../../lessons/lesson-at.ts';
  import { castHere } from '../../parts/cast.ts';
  import GameEnding from '../../room/GameEnding.svelte';
  import type { EndingProps } from '../../room/protocol-parts.ts';
  import type { Headline } from '../../words/protocol-words.ts';
  import { indexOf } from '../replayed-session.ts';
  import { battleHeadline, endingFacts, redHeadline } from '../words/outcome.ts';
  import LessonDebrief from './LessonDebrief.svelte';

  /** The end of a room's game, with the reason for its outcome. */
  let { model, view, verdict, game, lead, next }: EndingProps<Verdict> = $props();

  const cast = castHere();
  const lesson = $derived(lessonPlayed(view));
  const plain = $derived(view.game !== null && cast.isPlain?.(view.game.header) === true);
  const index = $derived(game && indexOf(game.session));
  const chosenAt = $derived(index?.events.find(({ seq }) => seq === verdict.chosen[0]?.seq)?.at ?? null);
  const outcome = $derived(view.you.role === 'red' ? redHeadline(verdict, chosenAt) : battleHeadline(verdict.battle));
</script>

{#snippet ending(headline: Headline, result: Snippet, children?: Snippet)}
  {@const intended = headline.won === true && lesson?.headline !== undefined && verdict.outcome === 'undecided'}
  {@const facts = endingFacts(verdict, index ?? null, { seat: model.play?.seat ?? null, cast, plain, intended })}
  <GameEnding {view} {headline} {verdict} {game} {facts} lead={result} {children} />
{/snippet}

{#if lesson !== null && view.game !== null}
  <LessonDebrief
    {model}
    {view}
    {lesson}
    {verdict}
    session={view.game.session}
    {index}
    {chosenAt}
    headline={outcome}
    layout={ending}
  >
    {@render next()}
  </LessonDebrief>
{:else}
  {@render ending(outcome, lead)}
{/if}
