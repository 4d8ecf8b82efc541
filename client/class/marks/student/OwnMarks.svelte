<script lang="ts">
  import type { EvidenceView, StudentMarksView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import QuestionCard from '#client/learning/questions/QuestionCard.svelte';
  import { questionWords } from '#client/learning/questions/words.ts';
  import { attemptOutcomeWords } from '#client/ui/words/marks.ts';
  import ActivityList from '../../evidence/ActivityList.svelte';
  import EvidenceList from '../../evidence/EvidenceList.svelte';
  import { sumLines } from '../../evidence/sum-words.ts';

  /** A student's two marks in one piece of work, how they were worked out, and the moves and answers in it. */
  let { work, corrected = false }: { work: StudentMarksView; corrected?: boolean } = $props();

  const UNGRADED = { none: m.marks_no_ticket, unticked: m.marks_ticket_unticked, unfinished: m.marks_ticket_short };

  const protocols = offeredProtocols();
  const uid = $props.id();
  const { marks, evidence } = $derived(work);
  const { done, offered } = $derived(marks.activities);
  const graded = $derived(evidence.filter((one) => one.graded));
  /** The attempts that aren't listed as a ticket's questions. */
  const others = $derived(
    evidence.filter((one) => one.outcome !== 'unanswered' && !(one.graded && marks.graded !== undefined)),
  );
  /** The ticket may have ended before the student could read this explanation. */
  const last = $derived(
    marks.graded && !marks.sealed ? graded.findLast(({ outcome }) => outcome !== 'unanswered') : undefined,
  );

  /** `asked`: a ticket may also have questions that the student never reached. */
  function scoreWords(some: readonly EvidenceView[], asked = some.length): string {
    const right = some.filter(({ outcome }) => outcome === 'right').length;
    const skipped = asked - some.filter(({ outcome }) => outcome !== 'unanswered').length;
    if (skipped === asked) return m.marks_outcome_unanswered();
    return skipped === 0 ? m.marks_right_of({ right, asked }) : m.marks_right_of_skipped({ right, asked, skipped });
  }
</script>

<section class="stack-3 one-column" aria-labelledby={uid}>
  <h2 class="heading-5" id={uid}>{m.marks_own()}</h2>
  <dl class="stack-3">
    <div>
      <dt class="bold">{m.marks_understanding()}</dt>
      {#if marks.sealed}
        <dd class="muted">{m.ticket_sealed()}</dd>
      {:else if marks.graded?.size === 0}
        <dd class="muted">{UNGRADED[marks.uncounted ?? 'none']()}</dd>
      {:else if marks.incomplete}
        <dd class="muted">{m.marks_own_incomplete()}</dd>
      {:else if evidence.length === 0}
        <dd class="muted">{m.marks_nothing_asked()}</dd>
      {:else}
        <dd class="heading-6">{marks.understanding}<span class="small quiet">/ 100</span></dd>
        {#each work.sums.flatMap(sumLines) as line, i (i)}<dd class="small muted readable">{line}</dd>{/each}
      {/if}
    </div>
    <div>
      <dt class="bold">{m.grades_part()}</dt>
      <dd class="heading-6">{marks.participation}<span class="small quiet">/ 100</span></dd>
      <dd class="small muted">{m.marks_own_activities({ done, missed: offered - done })}</dd>
    </div>
  </dl>
  {#if work.activities.some((one) => !one.done)}
    <Fold heading={m.activity_own_missed()}><ActivityList activities={work.activities} /></Fold>
  {/if}
  {#if corrected}<p>{m.marks_key_corrected()}</p>{/if}
  {#if last !== undefined && last.source.kind === 'question' && last.source.answered !== null}
    {const { question, option } = $derived(last.source.answered)}
    <Fold heading={m.marks_last_answer()} beside={attemptOutcomeWords(last.outcome)} open>
      <p class="bold breaks">{questionWords(protocols, question)}</p>
      <QuestionCard {question} answer={option} onanswer={() => undefined} />
    </Fold>
  {/if}
  {#if marks.graded !== undefined && marks.graded.answered > 0 && graded.length > 0}
    {const { size } = $derived(marks.graded)}
    <Fold
      heading={size > 0 ? m.marks_graded_questions() : m.plan_ticket()}
      beside={scoreWords(graded, marks.sealed || size === 0 ? graded.length : size)}
    >
      <EvidenceList evidence={graded} isBare />
    </Fold>
  {/if}
  {#if others.length > 0}
    <Fold heading={marks.graded ? m.marks_ungraded() : m.marks_own_attempts()} beside={scoreWords(others)}>
      <EvidenceList evidence={others} isBare />
    </Fold>
    {#if others.some((one) => !one.graded)}<p class="muted">{m.marks_games_are_free()}</p>{/if}
  {/if}
</section>
