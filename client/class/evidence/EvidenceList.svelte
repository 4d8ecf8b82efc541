<script lang="ts">
  import type { Snippet } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { isOwn, type InstructorQuestion, rightOptions, type ClassQuestion } from '#shared/class/base/questions.ts';
  import type { AttemptOutcome } from '#shared/class/evidence/work-marks.ts';
  import type { EvidenceView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';
  import Fold from '../../ui/parts/Fold.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { attemptOutcomeWords } from '../../ui/words/marks.ts';
  import { misconceptionWords, presenterOf, optionSummary, questionSummary } from '../../learning/questions/words.ts';
  import MoveEvidence from './MoveEvidence.svelte';
  import AnswerText from '../../learning/questions/AnswerText.svelte';
  import QuestionCard from '../../learning/questions/QuestionCard.svelte';

  /** First attempts, each with its move or question. Those that aren't graded are folded, because a meeting has many. */
  interface Props {
    evidence: readonly EvidenceView[];
    /** The ticket doesn't count for this student, so neither do its answers. */
    isUngraded?: boolean;
    /** Leaves out the headings that say what is graded. */
    isBare?: boolean;
    /** Shown below each of the instructor's own ticket questions, with its index among those. */
    belowOwn?: Snippet<[InstructorQuestion, number]>;
  }
  let { evidence, isUngraded = false, isBare = false, belowOwn }: Props = $props();

  const protocols = offeredProtocols();
  const graded = $derived(evidence.filter((one) => one.graded && !isUngraded));
  const others = $derived(evidence.filter((one) => !graded.includes(one)));

  /** A wrong answer's consequence takes a search, so a generated question is drawn only once it has been unfolded. */
  const opened = new SvelteSet<string>();

  const ICONS = { right: 'check', wrong: 'close', helped: 'eye', unanswered: 'slip' } as const satisfies Record<
    AttemptOutcome,
    string
  >;
</script>

{#snippet answer(label: string, question: ClassQuestion, id: string)}
  <br /><span class="muted">{label}</span>
  <b><AnswerText of={question} text={optionSummary(protocols, question, id)} /></b>
{/snippet}
{#snippet list(some: readonly EvidenceView[], isGraded: boolean)}
  <ol class="one-column stack-1">
    {#each some as { concept, outcome, routine, misconception, source }, i (i)}
      <li class="stack-1 one-column ruled">
        <p>
          <span class={['chip', { 'soft-good': outcome === 'right' }]}>
            <Icon name={ICONS[outcome]} />{attemptOutcomeWords(outcome)}
          </span>
          {#if routine}<span class="small muted">{m.concepts_routine()}</span>{/if}
        </p>
        {#if source.kind === 'move'}
          {#if concept !== null}<MoveEvidence {source} {concept} />{/if}
        {:else if source.answered !== null}
          {const { question, option } = $derived(source.answered)}
          <details ontoggle={() => opened.add(`${isGraded} ${i}`)}>
            <summary class="unfolds breaks">
              {source.kind === 'vote' ? m.marks_vote() : ''}
              <AnswerText of={question} text={questionSummary(protocols, question)} />
              {@render answer(m.marks_answered(), question, option)}
              {#if !rightOptions(question).includes(option)}
                {@render answer(m.marks_right_answer(), question, question.key)}
              {/if}
            </summary>
            {#if isOwn(question) || opened.has(`${isGraded} ${i}`)}
              <QuestionCard {question} answer={option} onanswer={() => undefined} />
            {/if}
            {#if source.own !== undefined && isOwn(question)}{@render belowOwn?.(question, source.own)}{/if}
          </details>
        {:else if source.inGame && concept !== null}
          {const words = $derived(
            presenterOf(protocols, concept)?.inGameWords?.(source.inGame.topic, source.inGame.option),
          )}
          <p>{words?.question}<br /><span class="muted">{m.marks_answered()}</span> <b>{words?.answer}</b></p>
        {:else}
          <p>
            {source.kind === 'vote' ? m.marks_vote() : ''}
            {concept === null ? m.own_question_heading() : conceptWords(concept)}
          </p>
        {/if}
        {#if misconception !== null}
          <p class="muted">{m.marks_belief({ belief: misconceptionWords(protocols, misconception) })}</p>
        {/if}
      </li>
    {/each}
  </ol>
{/snippet}

<div class="stack-3 one-column">
  {#if graded.length > 0}
    {#if !isBare}<p class="bold">{m.marks_graded()}</p>{/if}
    {@render list(graded, true)}
  {/if}
  {#if others.length > 0 && isBare}
    {@render list(others, false)}
  {:else if others.length > 0}
    {const right = $derived(others.filter(({ outcome }) => outcome === 'right').length)}
    <Fold heading={m.marks_ungraded()} beside={m.marks_right_of({ right, asked: others.length })}>
      {@render list(others, false)}
    </Fold>
  {/if}
</div>
