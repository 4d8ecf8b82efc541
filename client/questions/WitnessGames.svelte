<script lang="ts">
  import { protocolOfTopic } from '../../shared/questions/concepts.ts';
  import type { Question } from '../../shared/questions/question.ts';
  import { provideCast } from '../parts/cast.ts';
  import { presenterOf } from './load.ts';

  /** If the key is "I can't tell": two games that look the same from the question's seat. */
  let { question }: { question: Question } = $props();

  provideCast(() => protocolOfTopic(question.concept));

  const presenter = $derived(presenterOf(question.concept));
</script>

{#if presenter !== undefined && question.explanation.witnesses !== null}<presenter.WitnessGames {question} />{/if}
