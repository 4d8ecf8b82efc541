<script lang="ts">
  import { isOwn, type ClassQuestion } from '../../../shared/class/model/questions.ts';
  import { protocolOfTopic } from '../../../shared/learning/questions/concepts.ts';
  import { provideCast } from '../../ui/parts/cast.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { presenterOf } from './words.ts';

  /** If the key is "I can't tell": two games that look the same from the question's seat. */
  let { question }: { question: ClassQuestion } = $props();

  const protocols = offeredProtocols();
  const generated = $derived(isOwn(question) ? null : question);
  const presenter = $derived(generated && presenterOf(protocols, generated.concept));

  provideCast(() => (generated ? { protocol: protocolOfTopic(protocols, generated.concept).outline.id } : {}));
</script>

{#if presenter?.WitnessGames && generated?.explanation.witnesses}<presenter.WitnessGames question={generated} />{/if}
