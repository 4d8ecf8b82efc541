<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';
  import type { Practice } from '#shared/class/homework/homework.ts';
  import { protocolOfTopic, type Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import AssignDialog from '../../homework/assign/AssignDialog.svelte';

  /** Assigns a student the concepts that they need work on. A homework has one protocol, which is that of `concept` if they need it. */
  let {
    model,
    view,
    record,
    concept: leading,
  }: DashboardProps & { record: RecordId; concept: Concept | undefined } = $props();

  const protocols = offeredProtocols();
  let proposed = $state.raw<{ readonly practice: Practice; readonly week: number } | null>(null);
  let said = $state.raw<(() => string) | null>(null);

  async function open(): Promise<void> {
    said = null;
    const reply = await withRetry(() => model.request('standings', { forPractice: true }));
    if (!reply.ok) {
      said = () => refusalWords(reply);
      return;
    }
    const needs = conceptsNeedingWork(reply.standings[record]);
    const [first] = [...needs.filter((one) => one === leading), ...needs].map((one) => protocolOfTopic(protocols, one));
    const concepts = needs.filter((concept) => protocolOfTopic(protocols, concept) === first);
    if (concepts.length === 0) said = m.keys_no_practice;
    else proposed = { practice: concepts.map((concept) => ({ concept, records: [record] })), week: reply.week };
  }

  function close(isAssigned: boolean): void {
    proposed = null;
    said = isAssigned ? m.quiz_assigned : null;
  }
</script>

{#if model.may('co-instructor')}
  <p class="line-2">
    <button class="button primary" aria-haspopup="dialog" onclick={() => void open()}>{m.diagnosis_assign()}</button>
    <span role="status">{said?.() ?? ''}</span>
  </p>
{/if}
{#if proposed !== null}
  <AssignDialog {model} {view} proposed={proposed.practice} meeting={proposed.week || undefined} onclose={close} />
{/if}
