<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import type { AssignmentView } from '#shared/wire/class-view.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { inviteAddress, joinLink } from '#client/platform/net/invite-address.svelte.ts';
  import AddressChoice from '#client/ui/parts/AddressChoice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import QrCode from '#client/ui/parts/QrCode.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { homeworkTitle, homeworkWords } from '#client/ui/words/homework.ts';
  import DeadlineField from '../../base/parts/DeadlineField.svelte';
  import { isOpenForAnySection } from '#shared/class/homework/deadlines.ts';
  import MeetingSelect from './MeetingSelect.svelte';
  import SectionDeadlines from './SectionDeadlines.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import CopyLink from '../../base/parts/CopyLink.svelte';

  interface Props extends DashboardProps {
    assignment: AssignmentView;
    onresults: () => void;
    onclose: () => void;
    /** What the marks add at the end. */
    children?: Snippet;
  }
  let { model, view, assignment, onresults, onclose, children }: Props = $props();

  /** The server sends no update when a deadline passes, so a local clock is needed. */
  const clock = new PolledValue(() => Date.now());

  let deadline = $state<DeadlineField>();
  /** The deadline when the instructor began to edit it. */
  let editedFrom: number | null | undefined;
  let hasConflict = $state(false);
  let asksToClose = $state(false);

  const { assignment: number, until, records, attempts, scored, deadlines = [] } = $derived(assignment);
  const { sections = [] } = $derived(view);
  const link = $derived(`${joinLink(inviteAddress(view.lan), view.code)}/assignment/${number}`);
  const isOver = $derived(until !== null && [{ until }, ...deadlines].every((one) => one.until <= clock.now));
  const taking = $derived(isOpenForAnySection(assignment, clock.now));
  const summary = $derived([
    m.term_homework({ number }),
    taking ? m.assign_open() : m.assign_closed(),
    ...(until === null ? [] : [m.assign_until_time({ time: deadlineWords(until) })]),
    ...deadlines.map((one) => m.section_due({ section: one.section, time: deadlineWords(one.until) })),
    ...(records === undefined ? [] : [m.assign_for({ count: records.length })]),
    'task' in assignment
      ? m.assign_sheet_counts({ people: attempts, done: scored })
      : m.assign_counts({ attempts, over: scored }),
  ]);

  function set(open: boolean, due: number | null, seen = until) {
    const terms = { open, until: due, seen: { open: assignment.open, until: seen } };
    return model.teach({ type: 'set-assignment', assignment: number, ...terms });
  }

  function close(): void {
    asksToClose = false;
    void set(false, until);
  }

  async function saveDeadline(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const due = deadline ? deadline.read() : 'invalid';
    if (due === 'invalid') return;
    const saving = set(assignment.open, due, editedFrom);
    editedFrom = undefined;
    hasConflict = (await saving)?.code === 'changed-meanwhile';
    if (hasConflict) model.refusal = null;
  }
</script>

<Dialog title={homeworkTitle(assignment)} {onclose}>
  <div class="stack-3 breaks">
    <p class="bold" role="status">{summary.join(' · ')}</p>
    {#if assignment.title !== null}<p class="muted">{homeworkWords(assignment)}</p>{/if}
    <div class="line-3">
      <div style:width="8rem"><QrCode text={link} label={m.invite_qr({ address: link })} /></div>
      <div class="stack-2 stretched">
        <p>{records === undefined ? m.assign_link_words() : m.assign_link_chosen()}</p>
        <CopyLink {link} label={m.assign_link()} copied={m.assign_copied()} />
        <AddressChoice lan={view.lan} class="valley-box" />
      </div>
    </div>
    {#if model.may('co-instructor')}
      <form class="line-2" novalidate onsubmit={(event) => void saveDeadline(event)}>
        <DeadlineField
          bind:this={deadline}
          stored={until}
          onedit={() => (editedFrom = editedFrom === undefined ? until : editedFrom)}
        />
        <button class="button">{m.assign_until_save()}</button>
        <button class="button" aria-disabled={until === null} onclick={() => deadline?.clear()}>
          {m.assign_until_remove()}
        </button>
      </form>
      {#if sections.length > 1 || deadlines.length > 0}<SectionDeadlines {model} {sections} {assignment} />{/if}
      <MeetingSelect
        {view}
        value={assignment.meeting ?? null}
        onchange={(meeting: MeetingKey | null) =>
          void model.teach({ type: 'move-assignment', assignment: number, meeting })
        }
      />
    {/if}
    {#if hasConflict}
      <p class="fault-text" role="alert">
        {until === null ? m.assign_until_theirs_none() : m.assign_until_theirs({ time: deadlineWords(until) })}
      </p>
    {/if}
    <div class="line-2">
      <button class="button" onclick={onresults}>{m.assign_results()}</button>
      {#if model.may('co-instructor')}
        <button class="button" onclick={() => (taking ? (asksToClose = true) : void set(true, isOver ? null : until))}>
          {taking ? m.assign_close() : isOver ? m.assign_reopen_unlimited() : m.assign_reopen()}
        </button>
        <SureButton
          sure={m.assign_drop_sure()}
          onsure={() => void model.teach({ type: 'drop-assignment', assignment: number })}
        >
          {m.assign_drop()}
        </SureButton>
      {/if}
    </div>
    {@render children?.()}
  </div>
</Dialog>
{#if asksToClose}
  <Dialog title={m.assign_close_title({ number })} onclose={() => (asksToClose = false)}>
    <p>{m.assign_close_words()}</p>
    {#if 'task' in assignment && assignment.task.kind === 'own' && assignment.task.sealed}
      <p class="bold">{m.assign_close_unseals()}</p>
    {/if}
    <p class="wrap-2">
      <button class="button primary" onclick={() => (asksToClose = false)}>{m.assign_close_keep()}</button>
      <button class="button" onclick={close}>{m.assign_close_sure()}</button>
    </p>
  </Dialog>
{/if}
