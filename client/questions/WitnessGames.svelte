<script lang="ts">
  import { isOwn, type ClassQuestion } from '../../shared/class/model/questions.ts';
  import { LOCATED } from '../../shared/protocols.ts';
  import { protocolOfTopic } from '../../shared/questions/concepts.ts';
  import { provideCast } from '../parts/cast.ts';
  import { presenterOf } from './load.ts';

  /** If the key is "I can't tell": two games that look the same from the question's seat. */
  let { question }: { question: ClassQuestion } = $props();

  const generated = $derived(isOwn(question) ? null : question);
  const presenter = $derived(generated && presenterOf(generated.concept));

  provideCast(() => (generated ? { protocol: protocolOfTopic(LOCATED, generated.concept).outline.id } : {}));
</script>

{#if presenter && generated?.explanation.witnesses}<presenter.WitnessGames question={generated} />{/if}
