<script lang="ts">
  import { allClassNeeds } from '#shared/class/marks/standings/class-needs.ts';
  import type { Scope } from '#shared/class/base/activities.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { hidden } from '../../base/hidden.svelte.ts';
  import HiddenResults from '../HiddenResults.svelte';
  import AssignPractice from './AssignPractice.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import NeedList from './NeedList.svelte';
  import { watchStandings } from './standings.svelte.ts';

  interface Props extends DashboardProps {
    scope: Scope;
    /** Lists the students who need work on a concept. Only for the latest week. */
    onstudents?: ((concept: Concept) => void) | undefined;
  }
  let { model, view, scope, onstudents }: Props = $props();

  const protocols = offeredProtocols();
  const uid = $props.id();

  const fetched = watchStandings(() => ({ model, view, scope }));
  const needs = $derived(fetched.answer && allClassNeeds(protocols, fetched.answer.standings));
  const title = $derived('meeting' in scope ? m.term_meeting(scope) : m.term_homework({ number: scope.assignment }));
</script>

<section class="card stack-2 pad-4" aria-labelledby={uid}>
  <h2 class="heading-4" id={uid}>{m.diagnosis_heading({ title })}</h2>
  <Fault of={fetched.refusal} />
  {#if hidden.outcomes}
    <HiddenResults />
  {:else if needs === null}
    {#if fetched.refusal === null}<p class="muted">{m.keep_coming()}</p>{/if}
  {:else if needs.length === 0}
    <p class="muted">{m.quiz_revisit_nothing()}</p>
  {:else}
    <NeedList {needs} {onstudents} />
    {#if view.sittings !== undefined}<p class="small muted">{m.diagnosis_sections()}</p>{/if}
    <AssignPractice {model} {view} {scope} />
  {/if}
</section>
