<script lang="ts">
  import { untrack } from 'svelte';
  import type { ColleagueView } from '#shared/wire/class-view.ts';
  import type { Requests } from '#shared/wire/schemas.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { linkOf } from '#client/accounts/instructor-credentials.ts';
  import { inviteAddress } from '#client/platform/net/invite-address.svelte.ts';
  import { newToken } from '#client/platform/net/new-token.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import CopyLink from '../../base/parts/CopyLink.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import { withTick } from '#client/ui/parts/ticks.ts';

  /** Invites a colleague, or changes one. The server stores only a link's hash, so a link is shown once. */
  interface Props extends DashboardProps {
    /** Null for a new one. */
    colleague: ColleagueView | null;
    onclose: () => void;
  }
  let { model, view, colleague, onclose }: Props = $props();

  const uid = $props.id();
  const before = untrack(() => colleague);
  /** A retry sends the same token, and so invites nobody twice. */
  const token = newToken();

  let name = $state(before?.name ?? '');
  let role = $state(before?.role ?? 'assistant');
  let chosen = $state([...(before?.sections ?? [])]);
  let hasLink = $state(false);
  let refusal = $state.raw<Failure | null>(null);

  const isAssistant = $derived(role !== 'co-instructor');
  const offered = $derived(new Set([...(view.sections ?? []), ...(before?.sections ?? [])]));
  const link = $derived(linkOf({ code: view.code, token }, inviteAddress(view.lan)));

  async function run(command: Requests['team']['command']): Promise<void> {
    const reply = await withRetry(() => model.request('team', { command }));
    refusal = reply.ok ? null : reply;
    hasLink = reply.ok && 'token' in command;
    if (reply.ok && !hasLink) onclose();
  }

  function save(event: SubmitEvent): void {
    event.preventDefault();
    const position = { name, role, sections: isAssistant && chosen.length > 0 ? [...chosen] : null };
    void run(before ? { type: 'change', colleague: before.id, ...position } : { type: 'invite', token, ...position });
  }
</script>

<Dialog title={before?.name ?? m.team_add()} {onclose} low>
  {#if hasLink}
    <p class="breaks no-outline" tabindex="-1" {@attach (words: HTMLElement) => words.focus()}>
      {m.team_link_words({ name })}
    </p>
    <CopyLink {link} label={m.team_link()} copied={m.share_copied()} />
  {:else}
    <form class="stack-3" onsubmit={save}>
      <TextField label={m.team_name()} bind:value={name} maxlength={60} />
      <Choice
        legend={m.team_role()}
        options={[
          [true, m.team_assistant(), m.team_assistant_words()],
          [false, m.team_co_instructor(), m.team_co_instructor_words()],
        ]}
        value={isAssistant}
        onchange={(is: boolean) => (role = is ? 'assistant' : 'co-instructor')}
      />
      {#if isAssistant}
        <TickBox
          label={m.team_may_mark()}
          bind:checked={() => role === 'marker', (on: boolean) => (role = on ? 'marker' : 'assistant')}
        />
        {#if offered.size > 0}
          <div class="wrap-0-3" role="group" aria-labelledby="{uid}-sections">
            <p style:width="100%" id="{uid}-sections">{m.team_sections()}</p>
            {#each offered as section (section)}
              <label class="option breaks">
                <input
                  class="tick-box"
                  type="checkbox"
                  value={section}
                  bind:checked={
                    () => chosen.includes(section), (isOn) => (chosen = withTick([...offered], chosen, section, isOn))
                  }
                /><bdi>{section}</bdi>
              </label>
            {/each}
          </div>
        {/if}
      {/if}
      <Fault of={refusal} />
      <p><button class="button primary">{before ? m.book_save() : m.team_make_link()}</button></p>
    </form>
    {#if before !== null}
      {const { id, revoked } = $derived(before)}
      <div class="wrap-2 ruled">
        <SureButton sure={m.team_relink_sure()} onsure={() => void run({ type: 'relink', colleague: id, token })}>
          {m.dashboard_link_replace()}
        </SureButton>
        <SureButton
          sure={revoked ? m.team_forget_sure() : m.team_revoke_sure()}
          onsure={() => void run({ type: revoked ? 'forget' : 'revoke', colleague: id })}
        >
          {revoked ? m.team_forget() : m.team_revoke()}
        </SureButton>
      </div>
    {/if}
  {/if}
</Dialog>
