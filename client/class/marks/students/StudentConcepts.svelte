<script lang="ts">
  import type { Scope } from '#shared/class/base/activities.ts';
  import { conceptsNeedingWork, type Standings } from '#shared/class/evidence/standing.ts';
  import { allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import Term from '#client/ui/parts/Term.svelte';
  import { conceptTermWords, conceptWords } from '#client/ui/words/by-id.ts';
  import { ruleExplanation } from '#client/ui/words/explanations.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import type { GridRow } from '../../evidence/grids/row-order.ts';
  import StandingMark from '../../evidence/StandingMark.svelte';
  import { faultWords, standingSummary } from '../../evidence/standing-words.ts';
  import type { RunningMistake } from '../../meetings/rooms/open-mistakes.ts';
  import AssignPractice from '../standings/AssignPractice.svelte';
  import StudentWork from '../standings/StudentWork.svelte';
  import ConceptHistory from './ConceptHistory.svelte';
  import TellingMiss from './TellingMiss.svelte';

  /** What a student believes: a sentence for each concept that needs work, and for one of them a picture and its weeks. */
  interface Props extends DashboardProps {
    student: GridRow;
    standings: Standings;
    scope: Scope | undefined;
    /** The concepts of the protocol that the table shows, which lead. */
    first: readonly Concept[];
    running: readonly RunningMistake[];
    /** The concept whose cell was pressed. */
    pressed: Concept | undefined;
  }
  let { model, view, student, standings, scope, first, running, pressed }: Props = $props();

  const protocols = offeredProtocols();
  const needs = $derived(
    conceptsNeedingWork(standings).toSorted((a, b) => Number(first.includes(b)) - Number(first.includes(a))),
  );
  const leading = $derived(pressed === undefined || needs.includes(pressed) ? needs : [pressed, ...needs]);
  const others = $derived(allConcepts(protocols).filter((one) => one in standings && !leading.includes(one)));
  let chosen = $derived(pressed);
  const opened = $derived(chosen ?? needs[0]);
  let week = $state.raw<{ readonly scope: Scope; readonly concept: Concept } | null>(null);

  const fetched = new LiveQuery(
    () => model.request('studentWork', { record: student.record, ...(scope && { scope }) }),
    () => (opened === undefined ? null : JSON.stringify(standings)),
  );
</script>

{#snippet about(concept: Concept)}
  {const own = $derived(standings[concept])}
  {const fault = $derived(own ? faultWords(protocols, own) : '')}
  <section class="stack-2 one-column">
    <h3>
      <button class="bare-button row-2" aria-expanded={concept === opened} onclick={() => (chosen = concept)}>
        <StandingMark standing={own?.standing ?? 'not-met'} />
        <span>
          <span class="heading-3-tight">{conceptWords(concept)}<Term of={conceptTermWords(concept)} /></span>
          <span class="count small muted">{standingSummary(own)}</span>
        </span>
      </button>
    </h3>
    {#if fault !== '' && own?.standing !== 'understood'}<p>{fault}</p>{/if}
    {#if concept === opened && fetched.answer !== null}
      <ConceptHistory
        history={fetched.answer.history}
        {concept}
        onweek={(of: Scope) => (week = { scope: of, concept })}
      />
      {#if own && own.uncleared > 0}<TellingMiss work={fetched.answer.work} {concept} standing={own} />{/if}
    {/if}
  </section>
{/snippet}

<div class="concepts stack-3 one-column">
  <Fault of={fetched.refusal} />
  {#each running as { rule } (rule)}
    <p class="callout">{m.concepts_running({ mistake: ruleExplanation(rule, 'done') })}</p>
  {/each}
  {#if needs.length > 0 && scope === undefined}
    <AssignPractice {model} {view} student={{ record: student.record, leading: opened }} />
  {/if}
  {#each leading as concept (concept)}
    {@render about(concept)}
  {:else}
    <p class="muted">{others.length === 0 ? m.concepts_no_work() : m.concepts_nothing_needed()}</p>
  {/each}
  {#if others.length > 0}
    {const count = $derived(others.filter((one) => standings[one]?.standing === 'understood').length)}
    <Fold
      heading={leading.length === 0 ? m.students_concepts() : m.students_other_concepts()}
      beside={m.students_understood({ count, all: others.length })}
    >
      <div class="stack-2 one-column">
        {#each others as concept (concept)}{@render about(concept)}{/each}
      </div>
    </Fold>
  {/if}
</div>
{#if week !== null}<StudentWork {model} {view} {student} {...week} onclose={() => (week = null)} />{/if}

<style>
  h3 button {
    width: 100%;
    min-height: 1.75rem;
    padding: 0;
    text-align: start;
  }
  @media (pointer: coarse) {
    h3 button {
      min-height: var(--touch);
    }
  }
  h3 button[aria-expanded='false']:hover {
    text-decoration: underline;
  }
  .count {
    display: block;
    font-weight: 400;
  }
</style>
