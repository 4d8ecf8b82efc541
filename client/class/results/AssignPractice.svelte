<script lang="ts">
  import type { ConceptDifficulty } from '../../../shared/class/marks/diagnosis.ts';
  import type { Scope } from '../../../shared/class/model/evidence.ts';
  import type { DashboardProps } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { withRetry } from '../../platform/net/retry-when-busy.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import AssignDialog from '../homework/AssignDialog.svelte';

  let { model, view, scope }: DashboardProps & { scope: Scope } = $props();

  let diagnosis = $state.raw<readonly ConceptDifficulty[] | null>(null);
  let said = $state.raw<(() => string) | null>(null);
  let isBusy = $state(false);

  async function open(): Promise<void> {
    if (isBusy) return;
    [isBusy, said] = [true, null];
    const reply = await withRetry(() => model.request('marks', { scope }));
    isBusy = false;
    if (!reply.ok) said = () => refusalWords(reply);
    else if (reply.diagnosis.length === 0) said = m.quiz_revisit_nothing;
    else diagnosis = reply.diagnosis;
  }

  function close(isAssigned: boolean): void {
    [diagnosis, said] = [null, isAssigned ? m.quiz_assigned : null];
  }
</script>

{#if model.may('co-instructor')}
  <p class="line-2">
    <button class="button" aria-haspopup="dialog" aria-busy={isBusy} onclick={() => void open()}>
      {m.diagnosis_assign()}
    </button>
    <span role="status">{said?.() ?? ''}</span>
  </p>
{/if}
{#if diagnosis !== null}<AssignDialog
    {model}
    {view}
    {diagnosis}
    meeting={'meeting' in scope ? scope.meeting : undefined}
    onclose={close}
  />{/if}
