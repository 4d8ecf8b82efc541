<script lang="ts">
  import type { Practice } from '#shared/class/homework/homework.ts';
  import type { Scope } from '#shared/class/base/activities.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import AssignDialog from '../../homework/assign/AssignDialog.svelte';
  import { proposedPractice } from '../../homework/practice.ts';
  import { offeredProtocols } from '#client/protocol.ts';

  let { model, view, scope }: DashboardProps & { scope: Scope } = $props();

  const protocols = offeredProtocols();
  let proposed = $state.raw<Practice>([]);
  let said = $state.raw<(() => string) | null>(null);
  let isBusy = $state(false);

  const standings = (forPractice: boolean) => withRetry(() => model.request('standings', { scope, forPractice }));

  /** The class may need practice that only its answers to sealed questions show. */
  async function whyNoPractice(): Promise<() => string> {
    const all = await standings(false);
    const isSealed = all.ok && proposedPractice(protocols, all.standings).length > 0;
    return isSealed ? m.keys_no_practice : m.quiz_revisit_nothing;
  }

  async function open(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    said = null;
    const reply = await standings(true);
    isBusy = false;
    proposed = reply.ok ? proposedPractice(protocols, reply.standings) : [];
    if (!reply.ok) said = () => refusalWords(reply);
    else if (proposed.length === 0) said = await whyNoPractice();
  }

  function close(isAssigned: boolean): void {
    proposed = [];
    said = isAssigned ? m.quiz_assigned : null;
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
{#if proposed.length > 0}
  <AssignDialog {model} {view} {proposed} meeting={'meeting' in scope ? scope.meeting : undefined} onclose={close} />
{/if}
