<script lang="ts">
  import { untrack } from 'svelte';
  import type { RecordId } from '#shared/class/base/people.ts';
  import { m } from '#messages';
  import { takeIdleFocus } from '#client/platform/browser/keep-focus.ts';
  import { inviteAddress, isLoopback, personalLink } from '#client/platform/net/invite-address.svelte.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import AddressChoice from '#client/ui/parts/AddressChoice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import QrCode from '#client/ui/parts/QrCode.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { studentRecordLabel } from '#client/ui/words/identities.ts';
  import { listed, sentences } from '#client/ui/words/text.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import CopyLink from '../../base/parts/CopyLink.svelte';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import { watchRecords } from '../records.svelte.ts';
  import { firstWithName } from '../search.ts';
  import { nameWords } from '../student-names.ts';

  /** A student's personal link as a QR code. It lets them in again, and takes their name back from anybody who has used it. */
  let { model, view, record: opened, onclose }: DashboardProps & { record: RecordId; onclose: () => void } = $props();

  const uid = $props.id();
  const records = untrack(() => watchRecords(model));
  /** Safari copies only during a press, so the link is fetched beforehand. */
  const links = new LiveQuery(
    () => model.request('links', {}),
    () => (model.status.state === 'online' ? view.records.changes : null),
    { pause: () => 2000 },
  );

  let record = $state(untrack(() => opened));
  /** The student who wasn't verified yet while their code was shown. */
  let awaited = $state<RecordId | null>(null);
  let isReplaced = $state(false);
  let refusal = $state.raw<Failure | null>(null);

  const student = $derived(records.all?.find((one) => one.record === record));
  const original = $derived(student && !student.verified ? firstWithName(student, records.all ?? []) : undefined);
  const home = $derived(inviteAddress(view.lan));
  const secret = $derived(links.answer?.links.find((one) => one.record === record)?.link);
  const link = $derived(secret === undefined ? null : personalLink(home, view.code, secret));
  const hasScanned = $derived(awaited === record && student?.verified === true);
  const failure = $derived(refusal ?? links.refusal ?? records.refusal);

  $effect(() => {
    if (student !== undefined && !student.verified) awaited = record;
  });

  async function replace(): Promise<void> {
    refusal = await records.run({ type: 'replace-link', record });
    isReplaced = refusal === null;
    links.answer = null;
    await links.refresh();
  }
</script>

<Dialog title={m.student_link()} {onclose} low>
  <Fault of={failure} />
  <p class="bold breaks no-gap" role="status">
    {#if student !== undefined && hasScanned && !hidden.names}
      {m.student_link_used({ name: nameWords(student) })}
    {:else if isReplaced}
      {m.student_link_replaced()}
    {/if}
  </p>
  {#if hidden.names}
    <p>{m.student_link_hidden()}</p>
    <p><NamesSwitch /></p>
  {:else if student === undefined}
    {#if failure === null}<p class="quiet">{records.all === null ? m.keep_coming() : m.student_gone()}</p>{/if}
  {:else if hasScanned}
    <p><button class="button primary" onclick={onclose} {@attach takeIdleFocus}>{m.people_finished()}</button></p>
  {:else}
    {const name = $derived(nameWords(student))}
    {#if original !== undefined}
      {const other = $derived(nameWords(original))}
      <p class="callout line-1-2 breaks">
        {m.student_link_namesake({ name: other })}
        <button class="button" onclick={() => (record = original.record)}>
          {m.student_link_other({ name: other })}
        </button>
      </p>
    {/if}
    <div class="code">
      <div class="qr">
        {#if link !== null}<QrCode text={link} label={m.student_link_qr({ name })} />{/if}
      </div>
      <div class="stack-1 breaks">
        <h3 class="heading-4"><bdi>{studentRecordLabel(student)}</bdi></h3>
        <p>{m.student_link_scan()}</p>
        {#if !student.verified && student.aliases.length > 0}<p class="small muted">{m.student_link_first()}</p>{/if}
      </div>
    </div>
    {#if isLoopback(home)}<p class="small fault-text">{m.dashboard_only_here()}</p>{/if}
    <AddressChoice lan={view.lan} class="valley-box" />
    {#key link}
      <CopyLink {link} label={m.student_link()} copied={m.student_link_copied()} isSecret>
        <SureButton sure={m.student_link_replace_sure()} describedby={uid} onsure={() => void replace()}>
          {m.dashboard_link_replace()}
        </SureButton>
      </CopyLink>
    {/key}
    <p class="small muted breaks" id={uid}>
      {sentences([
        student.verified && m.student_link_intruder(),
        m.student_link_replaces(),
        student.accounts && m.student_account({ labels: listed(student.accounts) }),
      ])}
    </p>
  {/if}
</Dialog>

<style>
  .code {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: var(--s-2) var(--s-4);
  }
  .qr {
    width: 13rem;
    aspect-ratio: 1;
  }
  @media (max-width: 36rem) {
    .code {
      grid-template-columns: minmax(0, 1fr);
    }
    .qr {
      justify-self: center;
    }
  }
</style>
