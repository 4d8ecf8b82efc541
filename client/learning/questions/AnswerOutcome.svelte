<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isOwn, type ClassQuestion } from '#shared/class/base/questions.ts';
  import { protocolOfTopic } from '#shared/learning/questions/concepts.ts';
  import { provideCast } from '../../ui/parts/cast.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { optionLabel, presenterOf } from './words.ts';

  /**
   * What follows a generated question's explanation: the two games behind "I can't tell", which also refute a yes and a no,
   * or else the consequence of a wrong answer. Without a game to show for that, it is the position on the protocol's table.
   */
  interface Props {
    question: ClassQuestion;
    answer: string | null;
    /** The answer isn't the reader's own, so it is called by its letter. */
    lettered?: boolean;
    /** The page shows the question's game already, so the position needs no table. */
    hasTable?: boolean;
    /** Replaces what is shown when the answer has no game. */
    children?: Snippet;
  }
  let { question, answer, lettered = false, hasTable = false, children }: Props = $props();

  const protocols = offeredProtocols();
  const generated = $derived(isOwn(question) ? null : question);
  const presenter = $derived(generated && presenterOf(protocols, generated.concept));
  const hasPair = $derived(children === undefined && Boolean(generated?.explanation.witnesses));

  provideCast(() => (generated ? { protocol: protocolOfTopic(protocols, generated.concept).outline.id } : {}));
</script>

{#snippet otherwise()}
  {#if children}
    {@render children()}
  {:else if presenter?.WitnessGames && generated?.explanation.witnesses}
    <presenter.WitnessGames question={generated} />
  {:else if presenter?.Table && generated && !hasTable}
    <presenter.Table question={generated} />
  {/if}
{/snippet}

{#if
  presenter?.Consequence && generated && !hasPair && answer !== null && presenter.hasConsequence?.(generated, answer)
}
  {const letter = $derived(lettered ? optionLabel(protocols, generated, answer) : null)}
  <presenter.Consequence question={generated} {answer} {letter} {otherwise} />
{:else}
  {@render otherwise()}
{/if}
