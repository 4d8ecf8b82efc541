<script lang="ts">
  import type { AttemptOutcome } from '../../shared/class/marks.ts';
  import type { EvidenceView } from '../../shared/wire/marks-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import QuestionCard from '../questions/QuestionCard.svelte';
  import { outcomeWords } from '../words/marks.ts';
  import { misconceptionWords, questionWords } from '../questions/words.ts';
  import { protocolOfTopic } from '../../shared/questions/concepts.ts';
  import { classPart } from './load-parts.ts';

  /** First attempts, each with its move or question. */
  let { evidence }: { evidence: readonly EvidenceView[] } = $props();

  const ICONS = { right: 'check', wrong: 'close', helped: 'eye', unanswered: 'slip' } as const satisfies Record<
    AttemptOutcome,
    string
  >;
</script>

<ol class="stack-3">
  {#each evidence as { concept, outcome, misconception, source }, i (i)}
    <li class="stack-1">
      <p>
        <span class="chip" class:soft-good={outcome === 'right'}>
          <Icon name={ICONS[outcome]} />{outcomeWords(outcome)}
        </span>
      </p>
      {#if source.kind === 'move'}
        {@const { rule, stopped } = source}
        <p>{classPart(protocolOfTopic(concept), 'classWords')?.move(source)}</p>
        {#if rule !== null}
          <p class="muted">
            {stopped ? m.marks_stopped({ rule }) : m.marks_broke({ rule })}
            {m[`rule_${rule}_right` as const]()}
          </p>
        {/if}
      {:else if source.answered !== null}
        {@const { question, option } = source.answered}
        <details>
          <summary>{source.kind === 'vote' ? m.marks_vote() : ''} {questionWords(question)}</summary>
          <QuestionCard {question} answer={option} onanswer={() => undefined} />
        </details>
      {:else}
        <p>{m.marks_question()}</p>
      {/if}
      {#if misconception !== null}<p class="muted">
          {m.marks_belief({ belief: misconceptionWords(misconception) })}
        </p>{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    padding: 0;
    list-style: none;
  }
  li {
    padding-top: var(--s-3);
    border-top: 1px solid var(--edge);
  }
  summary {
    min-height: var(--touch);
    cursor: pointer;
  }
</style>
