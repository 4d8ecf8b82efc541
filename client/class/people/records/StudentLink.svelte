<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { inviteAddress, personalLink } from '#client/platform/net/invite-address.svelte.ts';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import CopyLink from '../../base/parts/CopyLink.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  let { model, view, record, replace }: DashboardProps & { record: RecordId; replace: () => Promise<boolean> } =
    $props();

  /** Safari copies only during a press, so the link is fetched beforehand. */
  const links = new LiveQuery(
    () => model.request('links', {}),
    () => model.status.state,
  );
  const secret = $derived(links.answer?.links.find((one) => one.record === record)?.link);
  const link = $derived(secret === undefined ? null : personalLink(inviteAddress(view.lan), view.code, secret));

  async function renew(): Promise<void> {
    await replace();
    links.answer = null;
    await links.refresh();
  }
</script>

<p class="muted small">{m.student_link_words()}</p>
{#key link}
  <CopyLink {link} label={m.student_link()} copied={m.student_link_copied()} isSecret>
    <SureButton sure={m.student_link_replace_sure()} onsure={() => void renew()}>
      {m.dashboard_link_replace()}
    </SureButton>
  </CopyLink>
{/key}
<Fault of={links.refusal} />
