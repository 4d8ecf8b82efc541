<script lang="ts">
  import { isOwn, type PosedClassQuestion } from '#shared/class/base/questions.ts';
  import { protocolOfTopic } from '#shared/learning/questions/concepts.ts';
  import { provideCast } from '../../ui/parts/cast.ts';
  import Later from '../../ui/parts/Later.svelte';
  import WithAnyProtocol from '../../ui/parts/WithAnyProtocol.svelte';
  import { offeredProtocols, type BasePageProtocol } from '../../protocol.ts';
  import PositionBoard from './PositionBoard.svelte';
  import { splitText } from './words.ts';

  /**
   * Shows what the question's seat sees, or the body of an instructor's question. `own`: the position is from the game on
   * screen, and so keeps the players' names.
   */
  let { question, own = false }: { question: PosedClassQuestion; own?: boolean } = $props();

  const protocols = offeredProtocols();
  const named = $derived(isOwn(question) ? {} : { protocol: protocolOfTopic(protocols, question.concept).outline.id });
  const text = $derived(isOwn(question) ? splitText(question).rest : '');

  // svelte-ignore state_referenced_locally (a context can be set only once)
  if (!own) provideCast(() => named);
</script>

{#if text !== ''}
  <!-- Most pages with questions never need the parser. -->
  <Later part={() => import('../../ui/parts/markdown/Markdown.svelte')}>
    {#snippet children(Markdown)}<Markdown {text} rich={isOwn(question) && question.rich} />{/snippet}
  </Later>
{:else if !isOwn(question)}
  <WithAnyProtocol of={named}>
    {#snippet children({ presenter }: BasePageProtocol)}
      {const picture = $derived(presenter?.pictureOf?.(question))}
      {#if picture}<PositionBoard {picture} />{:else if presenter?.Position}<presenter.Position {question} />{/if}
    {/snippet}
  </WithAnyProtocol>
{/if}
