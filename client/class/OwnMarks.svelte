<script lang="ts">
  import { FEWEST_ANSWERS } from '../../shared/class/marks.ts';
  import { ALL_CONCEPTS } from '../../shared/questions/concepts.ts';
  import type { WorkView } from '../../shared/wire/marks-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Fold from '../parts/Fold.svelte';
  import { conceptWords } from '../questions/words.ts';
  import EvidenceList from './EvidenceList.svelte';

  /** A student's two marks, how they were worked out, and the attempts behind them. */
  let { work }: { work: WorkView } = $props();

  const uid = $props.id();
  const { marks, evidence } = $derived(work);
  const [weakest] = $derived(marks.weakest);
  const withoutConcept = $derived(evidence.filter(({ concept }) => concept === null));
</script>

<section class="stack-3" aria-labelledby={uid}>
  <h2 class="heading-5" id={uid}>{m.marks_own()}</h2>
  <dl class="stack-3">
    <div>
      <dt class="bold">{m.marks_understanding()}</dt>
      {#if marks.graded?.size === 0}
        <dd class="muted">{m.marks_no_ticket()}</dd>
      {:else if marks.incomplete}
        <dd class="muted">{m.marks_own_incomplete({ count: FEWEST_ANSWERS })}</dd>
      {:else if evidence.length === 0}
        <dd class="muted">{m.marks_nothing_asked()}</dd>
      {:else}
        <dd class="heading-6">{marks.understanding}<span class="small quiet"> / 100</span></dd>
        <dd class="small muted readable">
          {marks.graded
            ? `${m.marks_graded_right(marks.graded)} ${m.marks_graded_rule()}`
            : m.marks_understanding_rule()}
        </dd>
      {/if}
    </div>
    <div>
      <dt class="bold">{m.grades_part()}</dt>
      <dd class="heading-6">{marks.participation}<span class="small quiet"> / 100</span></dd>
      <dd class="small muted">{m.marks_own_activities(marks.activities)}</dd>
    </div>
  </dl>
  {#if evidence.some(({ graded }) => !graded)}<p>{m.marks_games_are_free()}</p>{/if}
  {#if weakest !== undefined}<p>{m.marks_own_weakest({ concept: conceptWords(weakest) })}</p>{/if}
  {#each ALL_CONCEPTS as concept (concept)}
    {@const count = marks.byConcept[concept]}
    {#if count !== undefined}
      <Fold heading={conceptWords(concept)} beside={m.marks_right_of(count)}>
        <EvidenceList evidence={evidence.filter((one) => one.concept === concept)} />
      </Fold>
    {/if}
  {/each}
  {#if withoutConcept.length > 0}
    {@const right = withoutConcept.filter(({ outcome }) => outcome === 'right').length}
    <Fold heading={m.own_question_source()} beside={m.marks_right_of({ right, asked: withoutConcept.length })}>
      <EvidenceList evidence={withoutConcept} />
    </Fold>
  {/if}
</section>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
  }
  dl,
  dd {
    margin: 0;
  }
</style>
