<script lang="ts">
  import { isCounted, type GradebookColumn } from '#shared/class/marks/gradebook.ts';
  import type { SendingView } from '#shared/wire/lms-view.ts';
  import { m } from '#messages';
  import type { Failure } from '../../platform/net/retry-when-busy.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Fault from '../../ui/parts/Fault.svelte';
  import TickBox from '../../ui/parts/TickBox.svelte';
  import { markKindWords } from '../../ui/words/marks.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { LiveQuery } from '../base/fetched.svelte.ts';
  import RunningNotice from '../marks/RunningNotice.svelte';
  import UnclearDialog from '../marks/whose-work/UnclearDialog.svelte';
  import { isMeetingRunning } from '../meetings/running-meeting.ts';
  import Newcomers from './Newcomers.svelte';
  import PlannedScores from './PlannedScores.svelte';
  import SendingReport from './SendingReport.svelte';

  /** Shows what the course's gradebook lacks, sends that, and follows the sending, which goes on without this page. */
  let { model, view, onroster, onclose }: DashboardProps & { onroster: () => void; onclose: () => void } = $props();

  const POLL_MS = 1000;

  let again = $state(false);
  let isBusy = $state(false);
  let refusal = $state.raw<Failure | null>(null);
  /** The report takes the preview's place once this dialog has seen a sending under way. */
  let isFollowing = $state(false);

  const isRunning = (one: SendingView | null): boolean => one !== null && one.end === undefined;
  const latest = new LiveQuery(
    () => model.request('sentGrades', {}),
    () => (model.status.state === 'online' ? 'online' : null),
    { staleIn: (answer) => (isRunning(answer.sending) ? POLL_MS : null) },
  );
  const sending = $derived(latest.answer?.sending ?? null);
  $effect.pre(() => {
    if (isRunning(sending)) isFollowing = true;
  });

  const planned = new LiveQuery(
    async () => {
      const asked = again;
      const reply = await model.request('previewGrades', { again: asked });
      return reply.ok ? { ...reply, again: asked } : reply;
    },
    () => (isFollowing || latest.answer === null ? null : again),
  );
  const preview = $derived(planned.refusal === null && planned.answer?.again === again ? planned.answer.preview : null);
  const count = $derived(preview?.columns.reduce((sum, { scores }) => sum + scores, 0) ?? 0);
  const hadTrouble = $derived(sending !== null && (sending.left > 0 || sending.refusals.length > 0));
  const isSent = (column: GradebookColumn): boolean => isCounted(column) && !column.sealed;

  function replan(): void {
    planned.answer = null;
    planned.refusal = null;
    void planned.refresh();
  }

  async function send(): Promise<void> {
    if (preview === null || isBusy) return;
    isBusy = true;
    const reply = await model.request('sendGrades', { again, seen: preview.digest });
    await latest.refresh();
    isBusy = false;
    refusal = reply.ok || reply.code === 'unclear-students' ? null : reply;
    if (reply.ok) isFollowing = true;
    else if (!isFollowing) replan();
  }
</script>

{#if planned.refusal?.code === 'unclear-students' && !isFollowing}
  <UnclearDialog {model} {view} stop={{ kind: 'send', includes: isSent, resume: replan }} {onclose} />
{:else}
  <Dialog title={m.lms_send()} {onclose}>
    <p class="muted breaks"><bdi>{view.course?.title}</bdi> · {markKindWords(view.marking.gradeBy)}</p>
    {#if isFollowing && sending !== null}
      <SendingReport {sending} />
      <Fault of={latest.refusal} />
      {#if latest.refusal !== null}
        <p><button class="button" onclick={() => void latest.refresh()}>{m.keep_again()}</button></p>
      {/if}
    {:else}
      {#if sending !== null && hadTrouble}
        <section class="framed stack-1 one-column">
          <h3 class="small muted">{m.lms_last_time()}</h3>
          <SendingReport {sending} />
        </section>
      {/if}
      {#if isMeetingRunning(view)}<RunningNotice {model} {view} onended={replan} />{/if}
      <Fault of={planned.refusal ?? latest.refusal ?? refusal} />
      {#if preview !== null}
        <PlannedScores {preview} />
        {#if preview.newcomers.length > 0}
          <Newcomers {model} {view} students={preview.newcomers} onadded={replan} {onroster} />
        {/if}
      {:else if (planned.refusal ?? latest.refusal) === null}
        <p class="quiet" role="status">{m.lms_asking()}</p>
      {:else}
        <p><button class="button" onclick={() => void latest.refresh().then(replan)}>{m.keep_again()}</button></p>
      {/if}
      {#if sending !== null}<TickBox label={m.lms_again()} bind:checked={again} />{/if}
      {#if count > 0}
        <p class="small">{m.lms_replaces_edits()}</p>
        <p>
          <button class="button primary" aria-disabled={isBusy} onclick={() => void send()}>
            {m.lms_send_count({ count })}
          </button>
        </p>
      {/if}
    {/if}
  </Dialog>
{/if}
