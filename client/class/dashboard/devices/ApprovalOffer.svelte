<script lang="ts">
  import { untrack } from 'svelte';
  import type { RecordCommand } from '#shared/class/students/records.ts';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { byName } from '../../model/by-name.ts';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';
  import { hidden } from '../../model/hidden.svelte.ts';
  import { justMarked, offerApproval } from '../../model/just-marked.svelte.ts';
  import { watchRecords } from '../../model/records.svelte.ts';
  import ApproveDevice from './ApproveDevice.svelte';

  /** After a mark or a note is saved, offers to approve the devices that can't show it. Each student is approved separately. */
  let { model, view }: DashboardProps = $props();

  const marked = $derived(new Set(justMarked.code === view.code && !hidden.names ? justMarked.records : []));
  const records = untrack(() => watchRecords(model, () => marked.size > 0));
  const students = $derived(
    (records.all ?? []).filter(({ record, unapproved }) => unapproved && marked.has(record)).sort(byName),
  );
  const [first] = $derived(students);

  let isOpen = $state(false);
  let refusal = $state.raw<Failure | null>(null);

  async function approve(command: RecordCommand): Promise<void> {
    refusal = await records.run(command);
  }

  $effect(() => {
    if (first === undefined) isOpen = false;
  });
</script>

<div class="screen-only" role="status">
  {#if first !== undefined}
    <Notice icon="eye" onclose={() => offerApproval(view.code, [])}>
      {m.approve_notice({ count: students.length, name: first.name ?? m.room_nameless() })}
      {#snippet action()}
        {#if students.length === 1 && refusal === null}
          <ApproveDevice student={first} onapprove={approve} />
        {:else}
          <button class="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{m.approve_open()}</button>
        {/if}
      {/snippet}
    </Notice>
  {/if}
</div>
{#if isOpen}
  <Dialog title={m.approve_title()} onclose={() => (isOpen = false)}>
    <p class="muted">{m.approve_words()}</p>
    <Fault of={refusal} />
    <div class="wrap-2">
      {#each students as student (student.record)}<ApproveDevice {student} onapprove={approve} />{/each}
    </div>
  </Dialog>
{/if}
