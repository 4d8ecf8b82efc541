<script lang="ts">
  import { protocolOfTopic } from '../../shared/questions/concepts.ts';
  import type { PosedQuestion } from '../../shared/questions/question.ts';
  import { provideCast } from '../parts/cast.ts';
  import Later from '../parts/Later.svelte';
  import { loadPresenter, presenterOf } from './load.ts';

  /** What the seat of a question sees, as its protocol shows it. */
  let { question }: { question: PosedQuestion } = $props();

  provideCast(() => protocolOfTopic(question.concept));

  const presenter = $derived(presenterOf(question.concept));
</script>

{#if presenter === undefined}
  <Later part={() => loadPresenter(protocolOfTopic(question.concept))}>
    {#snippet children(loaded)}<loaded.PositionView {question} />{/snippet}
  </Later>
{:else}
  <presenter.PositionView {question} />
{/if}
