<script lang="ts">
  import { protocolOfTopic } from '../../shared/questions/concepts.ts';
  import type { PosedQuestion } from '../../shared/questions/question.ts';
  import { provideCast } from '../parts/cast.ts';
  import Later from '../parts/Later.svelte';
  import { loadPresenter, presenterOf } from './load.ts';
  import PositionBoard from './PositionBoard.svelte';

  /** What the seat of a question sees. `own`: it is from the game on screen, and so keeps the players' names. */
  let { question, own = false }: { question: PosedQuestion; own?: boolean } = $props();

  // svelte-ignore state_referenced_locally (a context can be set only once)
  if (!own) provideCast(() => protocolOfTopic(question.concept));

  const picture = $derived(presenterOf(question.concept)?.pictureOf(question));
</script>

{#if picture === undefined}
  <Later part={() => loadPresenter(protocolOfTopic(question.concept))} />
{:else if picture !== null}
  <PositionBoard {picture} />
{/if}
