<script lang="ts">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { goToDashboard } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { markAsDemo, openDemo } from './demo-class.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import SignInToTeach from '../../people/access/SignInToTeach.svelte';
  import { openRehearsal, rehearsalOf } from './rehearsal.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  let { view, offersDemo = true }: { view: DashboardView; offersDemo?: boolean } = $props();

  const protocols = offeredProtocols();

  const uid = $props.id();

  let wantsDemo = false;
  let password = $state('');
  let isOpening = $state(false);
  let refusal = $state.raw<Exclude<Reply<'openClass'>, { ok: true }> | null>(null);

  async function open(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isOpening) return;
    isOpening = true;
    const { outline } = protocolIn(protocols, view.settings.room);
    // Only Paxos has a demo with a past.
    const hasPast = wantsDemo && outline.id === 'paxos';
    const reply = await (hasPast ? openDemo(password, view.code) : openRehearsal(outline, view, password));
    isOpening = false;
    if (reply.ok && wantsDemo && !hasPast) markAsDemo(reply.code);
    if (reply.ok) await goToDashboard(reply.code);
    else refusal = reply;
  }
</script>

{#if rehearsalOf(view) === undefined}
  <form class="line-2" novalidate onsubmit={(event) => void open(event)}>
    {#if refusal?.code === 'wrong-password'}
      <TextField kind="password" label={m.dashboard_password()} bind:value={password} />
      <!-- Enter activates a form's first submit button. This hidden one keeps it from changing the choice of demo or rehearsal. -->
      <input type="submit" class="hidden" tabindex="-1" aria-hidden="true" />
    {/if}
    <!-- Offer the demo only while the class is empty. With students, this is already a live dashboard. -->
    {#if offersDemo && view.students.length === 0}
      <button
        class="button"
        aria-disabled={isOpening}
        aria-describedby="{uid}-words"
        onclick={() => (wantsDemo = true)}
      >
        <Icon name="play" />{m.rehearsal_demo()}
      </button>
    {/if}
    <button class="button" aria-disabled={isOpening} aria-describedby="{uid}-words" onclick={() => (wantsDemo = false)}>
      {m.rehearsal_start()}
    </button>
    <p class="small muted stretched" id="{uid}-words">{m.rehearsal_start_words()}</p>
    <Fault of={refusal} />
    <SignInToTeach {refusal} />
  </form>
{/if}
