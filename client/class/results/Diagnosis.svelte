<script lang="ts">
  import type { Scope } from '../../../shared/class/model/evidence.ts';
  import type { DashboardProps } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { misconceptionWords } from '../../learning/questions/words.ts';
  import { LiveQuery } from '../../platform/net/fetched.svelte.ts';
  import AssignPractice from './AssignPractice.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import Fault from '../../ui/parts/Fault.svelte';

  let { model, view, scope }: DashboardProps & { scope: Scope } = $props();

  const protocols = offeredProtocols();
  const uid = $props.id();

  const fetched = new LiveQuery(
    () => model.request('marks', { scope }),
    () => JSON.stringify([scope, view.marking.changes, view.records.changes, model.status.state]),
    { pause: ({ marks }) => Math.max(1000, 15 * Object.keys(marks).length) },
  );
  const diagnosis = $derived(fetched.answer?.diagnosis);
  const title = $derived('meeting' in scope ? m.term_meeting(scope) : m.term_homework({ number: scope.assignment }));
</script>

<section class="card stack-2 pad-4" aria-labelledby={uid}>
  <h2 class="heading-4" id={uid}>{m.diagnosis_heading({ title })}</h2>
  <Fault of={fetched.refusal} />
  {#if diagnosis === undefined}
    {#if fetched.refusal === null}<p class="muted">{m.keep_coming()}</p>{/if}
  {:else if diagnosis.length === 0}
    <p class="muted">{m.quiz_revisit_nothing()}</p>
  {:else}
    <ol class="stack-1">
      {#each diagnosis as { concept, students, missedBy, misconception } (concept)}
        <li>
          <b>{conceptWords(concept)}</b> · {m.diagnosis_missed({ count: missedBy.length, students })}
          {#if misconception !== null}
            <p class="small muted">{m.quiz_belief({ belief: misconceptionWords(protocols, misconception) })}</p>
          {/if}
        </li>
      {/each}
    </ol>
    {#if view.sittings !== undefined}<p class="small muted">{m.diagnosis_sections()}</p>{/if}
    <AssignPractice {model} {view} {scope} />
  {/if}
</section>
